package dev.attune.services.delivery.changes;

import static dev.attune.api.ApiValues.emptyToNull;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.access.RotationResponse;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.http.ApiHeader;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileRequests;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.effect.ApprovalQuery;
import dev.attune.services.write.publish.PublishService;
import dev.attune.services.write.publish.ReencryptedFile;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.services.write.settings.SettingsService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Encrypts an application's stored values: its secrets with a new key, or its plaintext credentials. */
public final class SecretRoutes implements Routes {
    private final PublishService publisher;
    private final SettingsService settings;
    private final ChangeService changes;
    private final ApprovalQuery approvals;

    public SecretRoutes(
            ApprovalQuery approvals, PublishService publisher, SettingsService settings, ChangeService changes) {
        this.publisher = publisher;
        this.settings = settings;
        this.changes = changes;
        this.approvals = approvals;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.post(
                        "/api/v1/envs/{env}/apps/{app}/secrets/rotate",
                        Permission.ADMIN,
                        "rotateSecrets",
                        request -> rotate(request, false))
                .needs(Verb.ADMIN)
                .returns(200, RotationResponse.class)
                .headers(ApiHeader.WRITE)
                .summary("Encrypts the secrets of every current file again with the first key of this node. Submits"
                        + " changes instead where approvals are required."));
        table.add(
                Route.post(
                                "/api/v1/envs/{env}/apps/{app}/secrets/encrypt",
                                Permission.ADMIN,
                                "encryptCredentials",
                                request -> rotate(request, true))
                        .needs(Verb.ADMIN)
                        .returns(200, RotationResponse.class)
                        .headers(ApiHeader.WRITE)
                        .summary(
                                "Encrypts the evident credentials that current files have in plaintext. Submits changes instead where approvals are required."));
    }

    private Reply rotate(Request request, boolean credentials) {
        Principal caller = request.principal();
        String environment = FileRequests.name("environment", request.path("env"));
        String application = FileRequests.name("application", request.path("app"));
        EnvironmentSettings rules = settings.environment(caller, environment);
        AtomicInteger required = new AtomicInteger(rules.approvalsOf(application));
        // This pass also finds a missing key, or a file whose readers would lose a value, before any file is written.
        publisher.planRotation(caller, environment, application, credentials, each -> {
            FileEdit edit = new FileEdit.PutEncrypted(each.file(), each.base(), each.content());
            required.accumulateAndGet(
                    approvals.selectRules(rules, List.of(edit)).approvals(), Math::max);
        });
        RotationResponse response = required.get() == 0
                ? release(caller, environment, application, credentials)
                : submit(caller, environment, application, credentials);
        return Reply.json(200, response);
    }

    private RotationResponse release(Principal caller, String environment, String application, boolean credentials) {
        Map<Coordinate, Long> made = publisher.rotate(
                caller, environment, application, credentials, WriteOptions.because(describe(credentials)));
        return new RotationResponse(
                made.entrySet().stream()
                        .map(each -> new RotationResponse.Entry(each.getKey().toString(), each.getValue()))
                        .toList(),
                null);
    }

    private RotationResponse submit(Principal caller, String environment, String application, boolean credentials) {
        RotationSubmitter submitter = new RotationSubmitter(caller, environment, describe(credentials));
        publisher.planRotation(caller, environment, application, credentials, submitter::add);
        submitter.flush();
        return new RotationResponse(List.of(), emptyToNull(submitter.ids));
    }

    private static String describe(boolean credentials) {
        return credentials ? "Encrypt credentials" : "Rotate the key of secret values";
    }

    /** Submits files in as few changes as the limits of a change allow, and holds one change at a time. */
    private final class RotationSubmitter {
        private final Principal caller;
        private final String environment;
        private final String message;
        private final List<String> ids = new ArrayList<>();
        private final List<ChangeService.Text> texts = new ArrayList<>();
        private long bytes;

        RotationSubmitter(Principal caller, String environment, String message) {
            this.message = message;
            this.caller = caller;
            this.environment = environment;
        }

        void add(ReencryptedFile next) {
            boolean full =
                    texts.size() == Change.FILES_MAX || bytes + next.content().size() > Change.BYTES_MAX;
            if (full) flush();
            var file = next.file();
            texts.add(new ChangeService.Text(
                    new ChangeEdit(file.application(), file.cluster(), file.file(), false, next.base()),
                    next.content()));
            bytes += next.content().size();
        }

        void flush() {
            if (texts.isEmpty()) return;
            List<ChangeService.Text> change = List.copyOf(texts);
            texts.clear();
            bytes = 0;
            Change draft = changes.create(caller, environment, message, change);
            Change submitted = changes.submit(caller, environment, draft.id());
            ids.add(submitted.id());
        }
    }
}
