package dev.attune.server;

import dev.attune.http.HttpOptions;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.server.datadir.PrivateFile;
import dev.attune.server.node.AnonymousToken;
import dev.attune.server.node.FacadeOptions;
import dev.attune.services.auth.TokenService;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.node.facade.ForeignProtocol;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One {@code --facade NAME[=HOST:PORT][,key=value…]}. In addition to the settings of its protocol, every compatibility
 * API takes {@code anonymous=FILE}, {@code tls} and {@code plain}.
 */
final class FacadeSetting {
    private static final Logger LOG = LoggerFactory.getLogger(FacadeSetting.class);
    private static final String LOOPBACK = "127.0.0.1";

    private final String written;
    private final String name;
    private final @Nullable String address;
    private final Map<String, String> values = new TreeMap<>();

    private FacadeSetting(String written) {
        this.written = written;
        List<String> parts =
                Arrays.stream(written.split(",", -1)).map(String::strip).toList();
        String first = parts.get(0);
        int equals = first.indexOf('=');
        name = equals < 0 ? first : first.substring(0, equals).strip();
        address = equals < 0 ? null : first.substring(equals + 1).strip();
        for (String each : parts.subList(1, parts.size())) {
            int split = each.indexOf('=');
            String key = split < 0 ? each : each.substring(0, split).strip();
            boolean word = key.equals("tls") || key.equals("plain");
            if (word != split < 0) throw refused(key + ": malformed (expected: key=value, tls or plain)");
            if (values.put(key, split < 0 ? "" : each.substring(split + 1).strip()) != null)
                throw refused(key + ": given twice");
        }
    }

    /** @param tls the API's certificate, when it has one */
    static FacadeOptions parse(String written, Optional<HttpOptions.Tls> tls) throws IOException {
        return new FacadeSetting(written).options(tls);
    }

    private FacadeOptions options(Optional<HttpOptions.Tls> tls) throws IOException {
        Map<String, ForeignProtocol> known = new TreeMap<>();
        ServiceLoader.load(ForeignProtocol.class, ForeignProtocol.class.getClassLoader())
                .forEach(each -> known.put(each.name(), each));
        ForeignProtocol protocol = known.get(name);
        if (protocol == null) throw refused("unknown (expected: " + String.join(", ", known.keySet()) + ")");
        boolean secure = values.remove("tls") != null;
        boolean plain = values.remove("plain") != null;
        String anonymous = values.remove("anonymous");
        Map<String, String> settings = new TreeMap<>(protocol.settings());
        for (Map.Entry<String, String> each : values.entrySet())
            if (settings.put(each.getKey(), each.getValue()) == null)
                throw refused(each.getKey() + ": unknown (expected: "
                        + String.join(", ", protocol.settings().keySet()) + ", anonymous, tls, plain)");
        return new FacadeOptions(protocol, http(protocol, secure, plain, tls), settings, anonymousToken(anonymous));
    }

    private HttpOptions http(ForeignProtocol protocol, boolean secure, boolean plain, Optional<HttpOptions.Tls> tls)
            throws IOException {
        if (secure && plain) throw refused("tls and plain exclude each other");
        if (secure && tls.isEmpty())
            throw refused("tls uses the certificate of --tls-certificate and --tls-key, which are not given");
        InetSocketAddress at = address == null
                ? InetSocketAddress.createUnresolved(LOOPBACK, protocol.defaultPort())
                : address(address);
        Optional<HttpOptions.Tls> used = secure ? tls : Optional.empty();
        if (isLoopback(at.getHostString()))
            return HttpOptions.loopback(at.getPort())
                    .withHost(at.getHostString())
                    .withTls(used);
        if (!secure && !plain)
            throw refused("this address can be reached from other hosts. Add tls to use the API's certificate, or plain"
                    + " to let credentials and configuration travel in clear.");
        if (plain)
            LOG.warn(
                    "event=facade-in-clear facade={} listen={} meaning=\"whoever is on the way reads credentials and"
                            + " configuration\"",
                    name,
                    address);
        return HttpOptions.open(at.getHostString(), at.getPort(), used);
    }

    private InetSocketAddress address(String text) {
        try {
            return Member.parse(text);
        } catch (AttuneException e) {
            throw refused(e.getMessage() + "");
        }
    }

    private boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "--facade " + written + ": host " + host
                            + " is unknown (expected: a name or address of this machine)",
                    e);
        }
    }

    private Optional<AnonymousToken> anonymousToken(@Nullable String file) throws IOException {
        if (file == null) return Optional.empty();
        String token = PrivateFile.readPrivate(Path.of(file));
        if (!TokenService.isToken(token))
            throw refused(
                    "anonymous: " + file + " holds no token (expected: one that attune token create has printed)");
        return Optional.of(new AnonymousToken(Path.of(file), token));
    }

    private AttuneException refused(String why) {
        return new AttuneException(ErrorCode.INVALID_ARGUMENT, "--facade " + written + ": " + why);
    }
}
