package dev.attune.services.write.publish;

import dev.attune.access.Principal;
import dev.attune.api.files.PublishResponse;
import dev.attune.config.release.Exemption;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.http.ApiHeader;
import dev.attune.http.EntityTags;
import dev.attune.http.Preconditions;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.read.FileService;
import dev.attune.services.write.record.DeliveryStatus;
import dev.attune.services.write.stops.Intent;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Declares and parses the parameters that writes of one file share, such as the message and the base release. */
final class WriteRequests {
    private WriteRequests() {}

    /** Declares what {@link #readOptions} reads, and the revision of the write. */
    static Route withReason(Route route) {
        return Intent.declareOn(FileRequests.onFile(route))
                .query("message", "why, in your words")
                .query("plaintext", "true to store an unmarked value in plaintext although it replaces a secret")
                .query(
                        "emergency",
                        "true to release past approvals and freezes; needs a message and the permission emergency")
                .headers(ApiHeader.IF_MATCH, ApiHeader.IF_NONE_MATCH, ApiHeader.REVISION);
    }

    /** Declares a write that returns the release, with status 201 if it is new, and 202 while its outcome is open. */
    static Route publishing(Route route) {
        return withReason(route)
                .returns(200, PublishResponse.class)
                .returns(201, PublishResponse.class)
                .returns(202, PublishResponse.class)
                .headers(ApiHeader.ETAG);
    }

    /** Declares the parameter and headers of a write that instances can vote on. */
    static Route delivering(Route route) {
        return DeliveryStatus.declareOn(route)
                .query("strategy", "checked, immediate or atomic; the default of the environment when absent");
    }

    /** Works like {@link #readOptions}, and also reads what {@link #delivering} declares. */
    static WriteOptions readWithStrategy(Request request, FileService files) {
        WriteStrategy strategy = request.query("strategy")
                .map(word -> FileRequests.checked(() -> WriteStrategy.parse(word)))
                .orElse(null);
        return readOptions(request, files).withStrategy(strategy);
    }

    /** Returns the message, exemptions and base release of a request. Fails if its preconditions do not hold. */
    static WriteOptions readOptions(Request request, FileService files) {
        WriteOptions options =
                WriteOptions.because(FileRequests.message(request)).withExemptions(readExemptions(request));
        Optional<EntityTags> match = request.ifMatch();
        Optional<EntityTags> noneMatch = request.ifNoneMatch();
        if (match.isEmpty() && noneMatch.isEmpty()) return options;
        // CanaryService checks the tag of the rules.
        if (request.route().path().startsWith(CanaryRoutes.RULE) && Preconditions.namesContent(request)) return options;
        if (match.isEmpty() && noneMatch.get().any()) return options.onto(0);
        if (noneMatch.isEmpty() && match.get().onlyNumber().isPresent())
            return options.onto(match.get().onlyNumber().getAsLong());
        Coordinate file = FileRequests.coordinate(request);
        long release = current(request.principal(), file, files);
        Preconditions.require(request, release == 0 ? null : Long.toString(release));
        return options.onto(release);
    }

    private static Set<Exemption> readExemptions(Request request) {
        Set<Exemption> requested = EnumSet.noneOf(Exemption.class);
        if (request.queryFlag("plaintext")) requested.add(Exemption.PLAINTEXT);
        if (request.queryFlag("emergency")) requested.add(Exemption.EMERGENCY);
        if (Intent.isDeclaredIn(request)) requested.add(Exemption.INTENDED);
        return requested;
    }

    /** Returns the number of the file's current release; 0 if the file does not exist. */
    private static long current(Principal caller, Coordinate file, FileService files) {
        try {
            return files.read(caller, file, ReadLevel.LINEARIZABLE).release().number();
        } catch (AttuneException e) {
            if (e.code() == ErrorCode.NOT_FOUND) return 0L;
            throw e;
        }
    }

    /**
     * Returns a warning when the body may have lost its line ends. {@code curl -d @FILE} removes them and sends a form.
     * {@code --data-binary} sends a form too, so the server cannot tell this from a content of one line.
     */
    static Optional<String> warnOfJoinedLines(Request request) {
        boolean form = request.header("Content-Type").orElse("").startsWith("application/x-www-form-urlencoded");
        if (!form || request.body().isEmpty() || request.body().toUtf8().indexOf('\n') >= 0) return Optional.empty();
        return Optional.of("The body is one line, sent as a form. If you used curl -d @FILE, it removed the line ends:"
                + " send the file again with --data-binary @FILE.");
    }
}
