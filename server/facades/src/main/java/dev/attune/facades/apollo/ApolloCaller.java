package dev.attune.facades.apollo;

import dev.attune.access.Principal;
import dev.attune.config.release.ReadingApplication;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.InstanceSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * An Apollo client: the caller whose permissions apply, and the instance that canary rules match.
 *
 * @param instance an instance of the requesting application
 */
record ApolloCaller(Principal caller, InstanceSpec instance) {
    private static final Pattern ADDRESS = Pattern.compile("[0-9A-Fa-f.:]+");

    /**
     * @param dataCentre empty for none
     * @param ip as the client reports it; empty if it reports none
     * @param label the label in the client's configuration; empty for none
     */
    static ApolloCaller of(
            Principal caller, String environment, Place place, String dataCentre, String ip, String label) {
        Map<String, String> labels = new TreeMap<>(Map.of("client", "apollo"));
        if (!label.isEmpty()) labels.put("label", label);
        String id = ADDRESS.matcher(ip).matches() && !ip.contains("..") ? "apollo:" + ip : "apollo";
        try {
            return new ApolloCaller(
                    caller,
                    new InstanceSpec(id, environment, place.application(), place.cluster(), dataCentre, ip, labels));
        } catch (IllegalArgumentException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()), e);
        }
    }

    /** The application and overlay in which a client looks for its namespaces first. */
    record Place(String application, String cluster) {}

    /** Returns this client as its long polls describe it. */
    ApolloCaller withoutLabel() {
        Place place = new Place(instance.application(), instance.cluster());
        return of(caller, instance.environment(), place, instance.dataCentre(), instance.ip(), "");
    }

    /** Returns this client as an instance of another application, whose public files it reads. */
    InstanceSpec as(String application) {
        InstanceSpec ofOwner = new InstanceSpec(
                instance.id(),
                instance.environment(),
                application,
                instance.cluster(),
                instance.dataCentre(),
                instance.ip(),
                instance.labels());
        return ReadingApplication.assign(ofOwner, instance.application());
    }

    /** Returns this caller with its cluster and data center spelled as among these overlays. An exact match takes precedence. */
    ApolloCaller withSpellingOf(List<String> overlays) {
        return new ApolloCaller(
                caller,
                new InstanceSpec(
                        instance.id(),
                        instance.environment(),
                        instance.application(),
                        findSpelling(instance.cluster(), overlays),
                        findSpelling(instance.dataCentre(), overlays),
                        instance.ip(),
                        instance.labels()));
    }

    private static String findSpelling(String name, List<String> overlays) {
        if (overlays.contains(name)) return name;
        return overlays.stream().filter(name::equalsIgnoreCase).findFirst().orElse(name);
    }
}
