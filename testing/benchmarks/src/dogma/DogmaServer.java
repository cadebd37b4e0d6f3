import com.linecorp.armeria.common.SessionProtocol;
import com.linecorp.centraldogma.server.CentralDogmaBuilder;
import java.io.File;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Runs Central Dogma with its defaults on a loopback port: {@code DogmaServer DIRECTORY PORT}. */
public final class DogmaServer {
    private DogmaServer() {}

    public static void main(String[] arguments) throws InterruptedException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[1]));
        new CentralDogmaBuilder(new File(arguments[0]))
                .port(address, SessionProtocol.HTTP)
                .build()
                .start()
                .join();
        Thread.currentThread().join();
    }
}
