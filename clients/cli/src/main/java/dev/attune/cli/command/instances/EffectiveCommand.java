package dev.attune.cli.command.instances;

import static dev.attune.api.ApiValues.orEmpty;
import static java.util.Objects.requireNonNullElse;

import dev.attune.api.instances.EffectiveResponse;
import dev.attune.api.instances.InstanceInfo;
import dev.attune.api.instances.InstanceStatus;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.output.SafeText;
import dev.attune.cli.output.Table;
import dev.attune.config.template.TemplateRenderer;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.config.ProfileFiles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code attune application effective}: shows the configuration that an instance would receive. */
@Command(description = "Show the values an instance gets, and their files.")
public final class EffectiveCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "ENV/APP", description = "The application, for example prod/orders.")
    String address = "";

    @Option(names = "--overlay", paramLabel = "NAME", description = "The instance's overlay (default: default).")
    @Nullable String cluster;

    @Option(
            names = {"--data-center", "--data-centre"},
            paramLabel = "NAME",
            description = "The instance's data center.")
    String dataCentre = "";

    @Option(
            names = "--instance",
            paramLabel = "ID",
            description = "The instance. If it is connected, it supplies the other options' defaults.")
    @Nullable String instance;

    @Option(names = "--ip", paramLabel = "IP", description = "The instance's IP address.")
    String ip = "";

    @Option(names = "--label", paramLabel = "KEY=VALUE", description = "A label of the instance. Repeatable.")
    Map<String, String> labels = new LinkedHashMap<>();

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            split = ",",
            description = "The active Spring profiles. Shows only the values that take precedence with them.")
    List<String> profiles = new ArrayList<>();

    @Option(
            names = "--render",
            paramLabel = "FILE",
            description = "Print this template instead, as the instance's agent would render it.")
    @Nullable String render;

    @Option(names = "--reveal", description = "Print secrets in plaintext. The audit log records this.")
    boolean reveal;

    // What overrides a key on the connected instance, by FILE#KEY.
    private final Map<String, String> overrides = new HashMap<>();

    @Override
    public Integer call() {
        String[] parts = address.split("/", -1);
        if (parts.length != 2) throw new IllegalArgumentException("application: " + address + " (expected: env/app)");
        if (instance != null) adoptIdentity(ApiPath.application(parts[0], parts[1]), instance);
        if (!profiles.isEmpty()) labels.put(ProfileFiles.LABEL, String.join(" ", profiles));
        StringJoiner pairs = new StringJoiner(",");
        labels.forEach((key, value) -> pairs.add(key + "=" + value));
        var response = context.client()
                .get(
                        ApiPath.application(parts[0], parts[1])
                                .resolve("effective")
                                .query("cluster", requireNonNullElse(cluster, Coordinate.DEFAULT_CLUSTER))
                                .query("dataCenter", dataCentre)
                                .query("instance", requireNonNullElse(instance, "anonymous"))
                                .query("ip", ip)
                                .query("labels", pairs.toString())
                                .query("secrets", reveal ? "reveal" : "mask")
                                .flag("render", render != null)
                                .flag("ownProfile", render == null),
                        EffectiveResponse.class);
        if (render != null) {
            String text = findResult(orEmpty(response.body().templates()), render);
            context.answer(response, answer -> text);
            return 0;
        }
        context.answer(response, answer -> {
            Table table = Table.of("FILE", "KEY", "VALUE", "LAYER");
            for (var file : answer.files())
                for (var key : file.keys())
                    table.row(
                            file.file(),
                            key.key(),
                            requireNonNullElse(key.value(), orEmpty(key.maskedValue())),
                            key.layer()
                                    + describeTuning(key)
                                    + overrides.getOrDefault(file.file() + "#" + key.key(), ""));
            return context.show(table);
        });
        EffectiveResponse answer = response.body();
        if (answer.files().isEmpty())
            context.terminal().say("attune: " + address + " has no files to show; 'attune list' shows what exists");
        if (profiles.isEmpty() && labels.containsKey(ProfileFiles.LABEL)) describeProfiles(answer);
        Set<String> open = new TreeSet<>();
        for (var file : answer.files())
            for (var key : file.keys()) orEmpty(key.unresolved()).forEach(name -> open.add("${" + name + "}"));
        if (!open.isEmpty())
            context.terminal()
                    .say("attune: no file defines " + String.join(", ", open) + ". The application must define it.");
        return 0;
    }

    private void describeProfiles(EffectiveResponse response) {
        context.terminal().say("Spring profiles: " + SafeText.line(labels.getOrDefault(ProfileFiles.LABEL, "")));
        // The starter reports its profiles when it connects, before it has read these files.
        if (response.files().stream()
                .flatMap(file -> file.keys().stream())
                .anyMatch(each -> each.key().startsWith("spring.profiles.")))
            context.terminal()
                    .say("warning: these files may activate other profiles. Name all active ones with --profile.");
    }

    /** Fills the options that were not given from the connected instance. */
    private void adoptIdentity(ApiPath application, String id) {
        InstanceStatus status =
                InstancePager.readApplication(context, application.resolve("instances")).body().instances().stream()
                        .filter(each -> each.info().id().equals(id))
                        .findFirst()
                        .orElse(null);
        if (status == null) {
            context.terminal()
                    .say("attune: " + id + " is not connected, so its overlay and labels are only those that you give");
            return;
        }
        for (var file : status.files())
            for (var key : orEmpty(file.keys()))
                if (key.effect().equals(KeyStatus.Effect.OVERRIDDEN.label()))
                    overrides.put(file.file() + "#" + key.key(), " (overridden: " + key.detail() + ")");
        InstanceInfo found = status.info();
        if (cluster == null) cluster = found.cluster();
        if (dataCentre.isEmpty()) dataCentre = found.dataCentre();
        if (ip.isEmpty()) ip = found.ip();
        found.labels().forEach((key, value) -> {
            // The query separates labels by commas.
            if ((key + value).contains(","))
                context.terminal().say("attune: the label " + key + " is ignored, because it contains a comma");
            else labels.putIfAbsent(key, value);
        });
    }

    private String findResult(List<EffectiveResponse.Template> templates, String file) {
        String name = TemplateRenderer.isTemplate(file) ? file : file + TemplateRenderer.SUFFIX;
        EffectiveResponse.Template template = templates.stream()
                .filter(each -> each.file().equals(name))
                .findFirst()
                .orElseThrow(() -> new AttuneException(
                        ErrorCode.NOT_FOUND,
                        address + " has no template " + name + ". To see its files, run: attune list " + address));
        if (template.text() == null) throw new AttuneException(ErrorCode.INVALID_ARGUMENT, orEmpty(template.error()));
        return template.text();
    }

    private static String describeTuning(EffectiveResponse.Key key) {
        return key.tunedBy() != null
                ? " (tuned by policy " + key.tunedBy() + "; declared: " + key.declared() + ")"
                : "";
    }
}
