package dev.attune.autopilot.signals;

import com.google.common.net.InetAddresses;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * What monitoring may call a connected instance.
 *
 * @param names its id, pod and host name, in lower case, as the client claims them
 * @param addresses its IP addresses, as the client claims them
 * @param connections the addresses that its connections come from
 */
public record InstanceNames(
        SignalScope scope, String id, Set<String> names, Set<String> addresses, Set<String> connections) {
    /** Returns a name in lower case, and an IP address in its shortest form. */
    public static String normalize(String name) {
        boolean isIpv6 = name.indexOf(':') >= 0 && name.indexOf('%') < 0 && InetAddresses.isInetAddress(name);
        return isIpv6 ? InetAddresses.toAddrString(InetAddresses.forString(name)) : name.toLowerCase(Locale.ROOT);
    }

    /** Returns the forms in which the name of a sender may be that of an instance: as it is, and as the pod in {@code namespace.pod.container}. */
    public static Set<String> listForms(String sender) {
        String name = sender.toLowerCase(Locale.ROOT);
        Set<String> forms = new HashSet<>(List.of(name));
        int first = name.indexOf('.');
        int last = name.lastIndexOf('.');
        if (first < last && !name.matches("[0-9.]+")) forms.add(name.substring(first + 1, last));
        forms.remove("");
        return forms;
    }
}
