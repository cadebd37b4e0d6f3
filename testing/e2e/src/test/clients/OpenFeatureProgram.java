import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.openfeature.contrib.providers.flagd.Config;
import dev.openfeature.contrib.providers.flagd.FlagdOptions;
import dev.openfeature.contrib.providers.flagd.FlagdProvider;
import dev.openfeature.contrib.providers.ofrep.OfrepProvider;
import dev.openfeature.contrib.providers.ofrep.OfrepProviderOptions;
import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.FeatureProvider;
import dev.openfeature.sdk.FlagEvaluationDetails;
import dev.openfeature.sdk.MutableContext;
import dev.openfeature.sdk.OpenFeatureAPI;
import java.util.Scanner;

/**
 * Evaluates flags with OpenFeature's SDK: a line of its input is a type, a flag, a user and a version. Arguments: provider
 * ({@code ofrep}, {@code sync} or {@code rpc}), port, and for {@code ofrep} a key or nothing.
 */
public class OpenFeatureProgram {
    public static void main(String[] arguments) throws Exception {
        OpenFeatureAPI api = OpenFeatureAPI.getInstance();
        api.setProviderAndWait(provider(arguments[0], Integer.parseInt(arguments[1]), arguments[2]));
        Client client = api.getClient();
        client.onProviderConfigurationChanged(details -> System.out.println("changed"));
        System.out.println("ready");
        Scanner in = new Scanner(System.in);
        while (in.hasNextLine()) System.out.println(evaluated(client, in.nextLine().split(" ")));
        System.exit(0);
    }

    private static FeatureProvider provider(String kind, int port, String key) {
        if (kind.equals("ofrep"))
            return OfrepProvider.constructProvider(OfrepProviderOptions.builder()
                    .baseUrl("http://127.0.0.1:" + port)
                    .headers(key.isEmpty() ? ImmutableMap.of() : ImmutableMap.of("X-API-Key", ImmutableList.of(key)))
                    .build());
        return new FlagdProvider(FlagdOptions.builder()
                .resolverType(kind.equals("sync") ? Config.Resolver.IN_PROCESS : Config.Resolver.RPC)
                .host("127.0.0.1")
                .port(port)
                // These providers cannot send a key. Where one is needed, they fail only after the deadline.
                .deadline(key.isEmpty() ? 30_000 : 5_000)
                .build());
    }

    private static String evaluated(Client client, String[] words) {
        MutableContext context = new MutableContext(words[2]);
        context.add("email", words[2] + "@example.org");
        context.add("version", words[3]);
        FlagEvaluationDetails<?> found =
                switch (words[0]) {
                    case "boolean" -> client.getBooleanDetails(words[1], false, context);
                    case "string" -> client.getStringDetails(words[1], "none", context);
                    case "integer" -> client.getIntegerDetails(words[1], -1, context);
                    default -> throw new IllegalArgumentException(words[0]);
                };
        return words[1] + " " + words[2] + "=" + found.getValue() + " " + found.getVariant() + " " + found.getErrorCode();
    }
}
