package dev.attune.examples.orders;

import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigParticipant;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * Prints totals. Some printers cannot print every currency, which only shows when it is set: an example of a
 * failure that no check beforehand finds. A rollout that fails here is undone everywhere.
 */
@Component
final class ReceiptPrinter implements ConfigParticipant {
    private final String cannotPrint;

    ReceiptPrinter(Config config, @Value("${orders.printer.cannot-print:}") String cannotPrint) {
        this.cannotPrint = cannotPrint;
        config.participate(this);
    }

    @Override
    public void apply(ConfigChange change) {
        String currency = change.after().keys().get("prices.currency");
        if (currency != null && currency.equals(cannotPrint))
            throw new IllegalStateException("the receipt printer cannot print " + currency);
    }
}
