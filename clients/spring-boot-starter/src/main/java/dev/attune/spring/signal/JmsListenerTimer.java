package dev.attune.spring.signal;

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
public final class JmsListenerTimer implements SessionAwareMessageListener<Message> {
    private static final String NAME = "attune.jms.listener";

    private final SessionAwareMessageListener<Message> listener;
    private final Timer successes;
    private final Timer failures;

    private JmsListenerTimer(SessionAwareMessageListener<Message> listener, Signals signals, String destination) {
        this.listener = listener;
        this.successes = signals.timer(NAME, "destination", destination, "result", "success");
        this.failures = signals.timer(NAME, "destination", destination, "result", "failure");
    }

    /** Wraps the listener of a container, which may be running. */
    @SuppressWarnings("unchecked") // The container passes any message to it too.
    public static void addTo(AbstractMessageListenerContainer container, Signals signals) {
        Object own = container.getMessageListener();
        String destination = Objects.toString(container.getDestinationName(), "");
        if (own instanceof JmsListenerTimer) return;
        if (own instanceof SessionAwareMessageListener<?> aware)
            container.setMessageListener(
                    new JmsListenerTimer((SessionAwareMessageListener<Message>) aware, signals, destination));
        else if (own instanceof MessageListener plain)
            container.setMessageListener(
                    new JmsListenerTimer((message, session) -> plain.onMessage(message), signals, destination));
    }

    @Override
    public void onMessage(Message message, Session session) throws JMSException {
        long begun = System.nanoTime();
        Timer outcome = failures;
        try {
            listener.onMessage(message, session);
            outcome = successes;
        } finally {
            outcome.record(System.nanoTime() - begun, TimeUnit.NANOSECONDS);
        }
    }
}
