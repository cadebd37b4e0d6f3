package dev.attune.spring.signal;

import dev.attune.client.signal.FlagWork;
import dev.attune.client.signal.Signals;
import dev.attune.client.signal.Timer;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;

/** Times a JMS listener. Spring's own timer counts a failed message as a success, unless the error handler throws too. */
public final class JmsListenerTimer {
    private static final String NAME = "attune.jms.listener";

    private final Timer successes;
    private final Timer failures;

    private JmsListenerTimer(Signals signals, String destination) {
        this.successes = signals.timer(NAME, "destination", destination, "result", "success");
        this.failures = signals.timer(NAME, "destination", destination, "result", "failure");
    }

    /** Wraps the listener of a container, which may be running, in one of the same kind. */
    @SuppressWarnings("unchecked") // The container passes any message to it too.
    public static void addTo(AbstractMessageListenerContainer container, Signals signals) {
        Object own = container.getMessageListener();
        if (own instanceof TimedSessionListener || own instanceof TimedListener) return;
        JmsListenerTimer timer = new JmsListenerTimer(signals, Objects.toString(container.getDestinationName(), ""));
        if (own instanceof SessionAwareMessageListener<?> aware)
            container.setMessageListener(new TimedSessionListener((SessionAwareMessageListener<Message>) aware, timer));
        else if (own instanceof MessageListener plain) container.setMessageListener(new TimedListener(plain, timer));
    }

    private record TimedSessionListener(SessionAwareMessageListener<Message> listener, JmsListenerTimer timer)
            implements SessionAwareMessageListener<Message> {
        @Override
        public void onMessage(Message message, Session session) throws JMSException {
            timer.time(() -> listener.onMessage(message, session));
        }
    }

    private record TimedListener(MessageListener listener, JmsListenerTimer timer) implements MessageListener {
        @Override
        public void onMessage(Message message) {
            timer.time(() -> listener.onMessage(message));
        }
    }

    private interface Delivery<E extends Exception> {
        void run() throws E;
    }

    private <E extends Exception> void time(Delivery<E> delivery) throws E {
        long begun = System.nanoTime();
        Timer outcome = failures;
        try (FlagWork work = FlagWork.begin()) {
            delivery.run();
            work.succeed();
            outcome = successes;
        } finally {
            outcome.record(System.nanoTime() - begun, TimeUnit.NANOSECONDS);
        }
    }
}
