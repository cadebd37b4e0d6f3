package dev.attune.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alibaba.nacos.api.NacosFactory;
import com.alibaba.nacos.api.config.ConfigService;
import com.alibaba.nacos.api.config.listener.AbstractListener;
import com.alibaba.nacos.api.exception.NacosException;
import com.alibaba.nacos.client.config.utils.SnapShotSwitch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Uses Nacos through its Java client. The key {@code bench/NAME} has the data ID NAME. */
final class NacosPeer implements Peer {
    private static final String GROUP = "bench";
    private static final long TIMEOUT_MILLIS = TimeUnit.SECONDS.toMillis(ClosedLoopLoad.CALL_SECONDS);

    private final ConfigService client;

    NacosPeer(String endpoint) throws IOException {
        try {
            client = NacosFactory.createConfigService(endpoint);
        } catch (NacosException e) {
            throw new IOException(e);
        }
    }

    /** Lifts the limit of five equal requests a second, and turns the offline cache off, as it is for Attune. Call it first. */
    static void configureClients(Path work) {
        System.setProperty("limitTime", "1000000");
        System.setProperty("JM.SNAPSHOT.PATH", work.toString());
        SnapShotSwitch.setIsSnapShot(false);
    }

    @Override
    public CompletableFuture<?> put(String key, byte[] value) {
        return Peer.callNow(() -> {
            if (client.publishConfig(Peer.toApplication(key), GROUP, new String(value, UTF_8))) return true;
            throw new IOException("Nacos did not publish " + key);
        });
    }

    @Override
    public CompletableFuture<Integer> get(String key) {
        return Peer.callNow(() -> {
            String content = client.getConfig(Peer.toApplication(key), GROUP, TIMEOUT_MILLIS);
            return content == null ? -1 : content.length();
        });
    }

    @Override
    public void watch(String key, Consumer<byte[]> changed, Consumer<Throwable> failed) {
        try {
            client.getConfigAndSignListener(Peer.toApplication(key), GROUP, TIMEOUT_MILLIS, new AbstractListener() {
                @Override
                public void receiveConfigInfo(String content) {
                    changed.accept(content.getBytes(UTF_8));
                }
            });
        } catch (NacosException e) {
            failed.accept(e);
        }
    }

    @Override
    public void close() {
        try {
            client.shutDown();
        } catch (NacosException e) {
            throw new IllegalStateException(e);
        }
    }
}
