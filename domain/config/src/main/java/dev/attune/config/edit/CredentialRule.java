package dev.attune.config.edit;

import dev.attune.config.format.SecretSyntax;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides whether a key and its value are an evident credential, in linear time. The less a name says, the more the value must look like one:
 * anything may be a {@code password}, but a {@code key} must be random.
 */
public final class CredentialRule {
    private static final int RANDOM_LENGTH_MIN = 12;
    private static final int WORDS_COMPARED = 3;

    /** Every name below has one of these, so most keys need no pattern. */
    private static final List<String> STEMS = List.of(
            "key", "pass", "pw", "psw", "secret", "token", "cred", "salt", "pepper", "auth", "code", "sign", "sen");

    private static final Pattern PASSWORD_NAME = Pattern.compile(
            "(?:pass(?:word|wd|phrase)s?|pwd|secrets?|(?:secret|private)(?:access)?key|senha|contrasena)$");
    private static final Set<String> PASSWORD_WORDS = Set.of("pass", "pw", "psw", "pswd");
    private static final Pattern TOKEN_NAME =
            Pattern.compile("(?:token|credentials?|(?:api|app|access|account|admin|aes"
                    + "|auth|client|crypto|(?:en|de)crypt(?:ion|or)?|hmac|jwt|licen[cs]e|master|mch|rememberme|security|service"
                    + "|shared|sign(?:ing|er|ature)?|subscription|token)keys?)$");
    private static final Pattern HINT =
            Pattern.compile("keys?$|pass|secret|token|salt$|pepper$|auth(?:orization|code)?$|appcode$|signature$");

    /** Before the last word, these make it the name of a feature or of something public, as in {@code reset-password}. */
    private static final Set<String> QUALIFIERS = Set.of(
            ("reset forgot forget change update recover recovery confirm use show hide require enable allow check"
                            + " validate invalid wrong max min public pub publishable site")
                    .split(" ", -1));

    /** As the last word, these name a property of a credential. */
    private static final Set<String> PROPERTIES = Set.of(
            "id ids name names alias type prefix header path file location url uri class algorithm version region"
                    .split(" ", -1));

    /** Placeholders of other tools, and values that are encrypted or kept elsewhere. */
    private static final Pattern STAND_IN =
            Pattern.compile("(?s)\\{cipher}.*+|ENC\\(.*+|#\\{.*+|\\{\\{.*+|\\{[\\w.-]*+}"
                    + "|\\[]|@[\\w.-]++@|%[\\w.-]++%|<[^>]*+>|\\$[A-Z_][A-Z0-9_]*+|\\$\\(.*+|\\*++|(?:vault|arn):.*+");

    private static final Pattern SWITCH = Pattern.compile("(?i)true|false|yes|no|on|off|null|none|enabled|disabled");
    private static final Pattern LOCATION =
            Pattern.compile("(?s)(?:[a-z][a-z0-9+-]*+://|classpath\\*?:|file:|[A-Za-z]:[\\\\/]|\\.{1,2}/|~/).*+");
    private static final Pattern FILE_NAME = Pattern.compile("\\.(?:pem|key|der|jks|p8|p12|pfx|json|txt|html|ftl)$");
    private static final Pattern PATH = Pattern.compile("/[\\w./*{}-]*+");
    /** The label of a field, or a sentence. */
    private static final Pattern TEXT = Pattern.compile("^(?:Password|Secret|Token|Senha):?$|^\\p{Lu}\\p{Ll}++ \\p{L}");
    /** Words in a script that passwords are rarely typed in. */
    private static final Pattern OTHER_SCRIPT = Pattern.compile("[\\p{L}&&\\P{IsLatin}]{2}");
    /** One word that has an ASCII letter or digit. */
    private static final Pattern TYPED = Pattern.compile("[^\\sA-Za-z0-9]*+[A-Za-z0-9]\\S*+");

    /** A number, a duration, or the name of a header or parameter. */
    private static final Pattern SETTING = Pattern.compile(
            "(?i)-?\\d{1,15}+[a-z]{0,2}|PT?\\d++[dhms]|authorization|bearer|x-[a-z-]++|(?:access|refresh|auth)?[_-]?token"
                    + "|api[_-]?key");

    private static final Pattern URL_PASSWORD = Pattern.compile("://[^\\s:/@]*+:[^\\s/@]++@|:thin:\\w++/[^\\s/@]++@");
    private static final Pattern PARAMETER = Pattern.compile(
            "(?i)(?:[?&;,\\s]|-D[\\w.]{0,60})(?:password|pwd|(?:client_?|app)?secret|(?:access_)?token|api_?key|accountkey"
                    + "|sharedaccesskey)=[\"']?+[^\\s&;,\"'{<%$?:]");
    private static final Pattern ISSUED = Pattern.compile(
            "(?:sk-|[sr]k_(?:live|test)_|gh[pousr]_|github_pat_|glpat-"
                    + "|xox[abp]-|AIza|attune_|(?:Bearer|Basic) |https://(?:hooks\\.slack\\.com/services|discord(?:app)?\\.com/api/webhooks"
                    + "|open\\.feishu\\.cn/open-apis/bot/v2/hook)/|https://qyapi\\.weixin\\.qq\\.com/cgi-bin/webhook/send\\?key=)([\\w/+=.-]{20,}+)");
    private static final Pattern PRIVATE_KEY = Pattern.compile("-----BEGIN [A-Z ]{0,20}PRIVATE KEY");
    private static final Pattern TOKEN_CHARACTERS = Pattern.compile("[!-~]++");
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private CredentialRule() {}

    /** Returns whether a value is a credential in plaintext. One with a placeholder is none, because encryption would disable that. */
    public static boolean matches(String key, String value) {
        if (value.isBlank()
                || hasPlaceholder(value)
                || value.contains(SecretSyntax.MASK)
                || SecretMarks.isSecret(value)) return false;
        String stripped = value.strip();
        return (hasForm(stripped) || hasName(key, stripped))
                && !STAND_IN.matcher(stripped).matches();
    }

    private static boolean hasPlaceholder(String value) {
        int start = value.indexOf("${");
        return start >= 0 && value.indexOf('}', start) > 0;
    }

    /** Returns whether a text has a private key in PEM format. */
    static boolean hasPrivateKey(String text) {
        return text.contains("PRIVATE KEY") && PRIVATE_KEY.matcher(text).find();
    }

    private static boolean hasForm(String value) {
        if (value.length() < RANDOM_LENGTH_MIN) return false;
        Matcher issued = ISSUED.matcher(value);
        return hasPrivateKey(value)
                || (value.indexOf('@') > 0 && URL_PASSWORD.matcher(value).find())
                || (value.indexOf('=') > 0 && PARAMETER.matcher(value).find())
                || (issued.matches() && isRandom(issued.group(1)));
    }

    private static boolean hasName(String key, String value) {
        if (!hasStem(key.toLowerCase(Locale.ROOT))) return false;
        List<String> words = splitWords(key);
        int count = words.size();
        if (count == 0) return false;
        String last = words.get(count - 1);
        String name = String.join("", words.subList(Math.max(0, count - WORDS_COMPARED), count));
        if (!HINT.matcher(name).find() && !isPassword(name, last) && !name.contains("credential")) return false;
        if (PROPERTIES.contains(last)
                || (count > 1 && QUALIFIERS.contains(words.get(count - 2)))
                || (count > 2 && words.get(0).equals("logging") && words.get(1).equals("level"))
                || isOtherValue(value)) return false;
        if (OTHER_SCRIPT.matcher(value).find())
            return isPassword(name, last) && TYPED.matcher(value).matches();
        if (isPassword(name, last)) return true;
        return TOKEN_NAME.matcher(name).find() ? !SETTING.matcher(value).matches() : isRandom(value);
    }

    private static boolean hasStem(String key) {
        for (String each : STEMS) if (key.contains(each)) return true;
        return false;
    }

    private static boolean isPassword(String name, String lastWord) {
        return PASSWORD_WORDS.contains(lastWord) || PASSWORD_NAME.matcher(name).find();
    }

    private static boolean isOtherValue(String value) {
        return SWITCH.matcher(value).matches()
                || LOCATION.matcher(value).matches()
                || FILE_NAME.matcher(value).find()
                || (PATH.matcher(value).matches() && !isRandom(value))
                || TEXT.matcher(value).find()
                || value.startsWith("-----BEGIN");
    }

    /** Returns the words of a key in lower case, without its digits and indexes. */
    private static List<String> splitWords(String key) {
        List<String> words = new ArrayList<>();
        int start = 0;
        for (int i = 0; i <= key.length(); i++) {
            boolean letter = i < key.length() && Character.isLetter(key.charAt(i));
            if (letter
                    && !(i > start && Character.isUpperCase(key.charAt(i)) && Character.isLowerCase(key.charAt(i - 1))))
                continue;
            if (i > start) words.add(key.substring(start, i).toLowerCase(Locale.ROOT));
            start = letter ? i : i + 1;
        }
        return words;
    }

    /** Generated text changes between letters and digits far more often than a name does. */
    private static boolean isRandom(String value) {
        if (value.length() < RANDOM_LENGTH_MIN
                || !TOKEN_CHARACTERS.matcher(value).matches()) return false;
        int changes = 0;
        int digits = 0;
        for (int i = 1; i < value.length(); i++) {
            char before = value.charAt(i - 1);
            char each = value.charAt(i);
            if (Character.isDigit(each)) digits++;
            if (Character.isLetterOrDigit(before)
                    && Character.isLetterOrDigit(each)
                    && Character.isDigit(before) != Character.isDigit(each)) changes++;
        }
        return changes >= 3 || digits >= 16 || UUID.matcher(value).matches();
    }
}
