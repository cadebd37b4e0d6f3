import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.config.server.EnableConfigServer;

/** Spring's config server with its defaults. The build does not depend on it, so {@code spring-server.xml} compiles this class. */
@EnableAutoConfiguration
@EnableConfigServer
public class SpringServer {
    public static void main(String[] arguments) {
        SpringApplication.run(SpringServer.class, arguments);
    }
}
