package sample;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.ImmutableContext;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.providers.memory.InMemoryProvider;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Evaluates flags with an injected client. With the argument {@code own}, it sets a provider of its own first. */
@Configuration
@EnableAutoConfiguration
@RestController
public class FlagApplication {
    private final Client flags;

    FlagApplication(Client flags) {
        this.flags = flags;
    }

    @GetMapping("/flags/{flag}")
    String read(@PathVariable String flag) {
        var details = flags.getBooleanDetails(flag, false);
        return details.getValue() + " " + details.getErrorMessage();
    }

    /** The new checkout always fails. The old one refuses some users, which is no failure. */
    @GetMapping("/checkout/{user}")
    String checkOut(@PathVariable String user) {
        if (flags.getBooleanValue("checkout", false, new ImmutableContext(user))) throw new IllegalStateException("bug");
        if (user.endsWith("0")) throw new ResponseStatusException(HttpStatus.NOT_FOUND);
        return "paid";
    }

    public static void main(String[] arguments) {
        if (arguments[0].equals("own")) OpenFeatureAPI.getInstance().setProviderAndWait(new InMemoryProvider(Map.of()));
        ConfigurableApplicationContext context = SpringApplication.run(FlagApplication.class, arguments);
        System.out.println("provider: " + OpenFeatureAPI.getInstance().getProviderMetadata().getName());
        System.out.println("port: " + context.getEnvironment().getProperty("local.server.port"));
    }
}
