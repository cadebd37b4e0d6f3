package dev.attune.model.text;

import java.util.regex.Pattern;

/** Hides the credentials of URLs, Attune tokens and private keys in messages, log lines and stored descriptions. */
public final class UrlCredentials {
    // A user name alone may be a token. Passwords may contain an unescaped @ or /, and must not be confused with a port
    // number.
    private static final Pattern USER_INFO =
            Pattern.compile("(?<=://)(?:[^\\s/:@\\[]*+:(?![0-9]*+[/,])\\S{0,1024}|[^\\s/]*)@");
    private static final Pattern SSH_USER = Pattern.compile("[^:]*@");
    private static final Pattern QUERY =
            Pattern.compile("(?i)(?<=[?&])([a-z_-]{0,32}(?:token|password|secret|api[_-]?key|signature)=)[^\\s&#\"']+");

    // Metric names have the same prefix, but no uppercase letters.
    private static final Pattern TOKEN = Pattern.compile("attune_(?=[\\w-]{0,42}[A-Z])[\\w-]{43}");
    private static final Pattern PRIVATE_KEY =
            Pattern.compile("-----BEGIN [A-Z ]{0,16}PRIVATE KEY-----[^-]*+-----END [A-Z ]{0,32}-----");

    private UrlCredentials() {}

    /** Returns {@code text} with {@code ***} for tokens, private keys, and the user info and the secret query parameters of each URL. An SSH user name stays. */
    public static String hide(String text) {
        String rest = text.contains("-----BEGIN ") ? PRIVATE_KEY.matcher(text).replaceAll("***") : text;
        return hideInUrls(rest.contains("attune_") ? TOKEN.matcher(rest).replaceAll("attune_***") : rest);
    }

    private static String hideInUrls(String text) {
        if (!text.contains("://")) return text;
        String withoutUsers = USER_INFO.matcher(text).replaceAll(found -> {
            boolean sshUser = text.startsWith("ssh://", found.start() - "ssh://".length())
                    && SSH_USER.matcher(found.group()).matches();
            return sshUser ? "$0" : "***@";
        });
        return QUERY.matcher(withoutUsers).replaceAll("$1***");
    }

    /** Returns one address, which may lack its scheme, without its credentials. */
    public static String hideInAddress(String address) {
        return address.contains("://") ? hide(address) : hide("://" + address).substring("://".length());
    }
}
