package dev.attune.spring.aot;

import dev.attune.spring.live.AttuneReleaseEvent;
import dev.attune.spring.live.Live;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

/** Tells what it reads on its standard output, at its start and after each release. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableConfigurationProperties({GeneratedApplication.Pool.class, GeneratedApplication.Mail.class})
public class GeneratedApplication {
    /** Bound by its constructor. */
    @ConfigurationProperties("pool")
    public record Pool(int size) {}

    /** Bound by its setter. */
    @ConfigurationProperties("mail")
    public static class Mail {
        private String sender = "nobody";

        public String getSender() {
            return sender;
        }

        public void setSender(String sender) {
            this.sender = sender;
        }
    }

    /** Reads in every way there is. */
    static class Reader {
        private final Live<Pool> pool;
        private final Mail mail;

        @Value("${greeting}")
        private volatile String greeting = "";

        Reader(Live<Pool> pool, Mail mail) {
            this.pool = pool;
            this.mail = mail;
        }

        void tell() {
            System.out.println("reads " + greeting + " " + pool.get().size() + " " + mail.getSender());
        }

        @EventListener
        void released(AttuneReleaseEvent event) {
            tell();
        }
    }

    @Bean
    Reader reader(Live<Pool> pool, Mail mail) {
        return new Reader(pool, mail);
    }

    @Bean
    @ConditionalOnProperty(prefix = "audit", name = "enabled", havingValue = "true")
    StringBuilder audit() {
        return new StringBuilder();
    }

    @Bean
    @ConditionalOnProperty(name = "cache.enabled", matchIfMissing = true)
    StringBuilder cache() {
        return new StringBuilder();
    }

    @Bean
    @ConditionalOnExpression("${export.enabled:false}")
    StringBuilder export() {
        return new StringBuilder();
    }

    public static void main(String[] args) {
        SpringApplication.run(GeneratedApplication.class, args)
                .getBean(Reader.class)
                .tell();
    }
}
