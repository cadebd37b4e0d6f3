package dev.attune.facades.nacos;

import dev.attune.facades.ReleaseMessage;
import dev.attune.services.files.read.FileView;

/**
 * What responses report about the release of a configuration.
 *
 * @param beta whether it is the release of the rule {@link Configs#BETA}
 */
record ReleaseDetails(long timeMillis, String author, String message, boolean beta) {
    static ReleaseDetails of(FileView view) {
        boolean beta = !view.isCurrent()
                && view.pointer().gray().stream()
                        .anyMatch(rule -> rule.name().equals(Configs.BETA)
                                && rule.release() == view.release().number());
        ReleaseMessage message = ReleaseMessage.parse(view.release().message());
        return new ReleaseDetails(
                view.release().timeMillis(), message.operatorOr(view.release().author()), message.text(), beta);
    }
}
