package dev.attune.spring.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.ProcessResult;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.support.GenericApplicationContext;

class RestartShutdownTest {
    static final class HangingApplication {
        private HangingApplication() {}

        public static void main(String[] arguments) {
            System.setProperty("attune.restart.shutdown-timeout", "1s");
            Runnable hang = () -> new CompletableFuture<>().join();
            GenericApplicationContext context = new GenericApplicationContext();
            context.registerBean(DisposableBean.class, () -> hang::run);
            context.refresh();
            Runtime.getRuntime().addShutdownHook(new Thread(hang));
            new RestartShutdown(context, Duration.ZERO, () -> {}).run();
        }
    }

    @Test
    @Tag("full")
    void beanAndShutdownHookThatHang_doNotKeepTheProcessAlive() throws Exception {
        ProcessResult result = ProcessLauncher.java(HangingApplication.class, 64)
                .timeout(Duration.ofMinutes(2))
                .run();

        assertThat(result.code()).as(result.text()).isEqualTo(75);
        assertThat(result.text()).contains("The shutdown did not finish in 1 s");
    }
}
