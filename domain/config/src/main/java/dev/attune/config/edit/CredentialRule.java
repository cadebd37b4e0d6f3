package dev.attune.config.edit;

import dev.attune.config.format.SecretSyntax;
import dev.attune.model.config.Placeholders;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides whether a key and its value are an evident credential, in linear time. The less a name says, the more the value must look like one:
 * any literal may be a {@code password}, a {@code token} must not be a number or a name, and a {@code key} must be random. The settings inside a
 * value, and the defaults of its placeholders, are decided in the same way.
 */
public final class CredentialRule {
    private static final int RANDOM_LENGTH_MIN = 12;
    private static final int WORDS_COMPARED = 3;

    /** Every name below has one of these, so most keys need no pattern. */
    private static final List<String> STEMS = List.of(
            "key", "pass", "pw", "psw", "secret", "token", "cred", "salt", "pepper", "auth", "code", "sign", "sen");

    private static final Pattern PASSWORD_NAME = Pattern.compile(
            "(?:pass(?:word|wd|phrase)s?|pwd|secret|(?:secret|private)(?:access)?key|(?:require|store|key|db)pass|(?:master|redis)auth"
                    + "|authuserinfo|senha|contrasena)$");
    private static final Set<String> PASSWORD_WORDS = Set.of("pass", "pw", "psw", "pswd");
    private static final Pattern TOKEN_NAME = Pattern.compile(
            "(?:token|secrets|credentials?|salt|identityvalue|jwt[a-z]*key|(?:api|app|access|account|admin|aes"
                    + "|auth|client|crypto|(?:en|de)(?:crypt(?:ion|or)?|code)|hmac|licen[cs]e|master|mch|rememberme|security|service"
                    + "|shared|sign(?:ing|er|ature)?|subscription|token)keys?)$");
    private static final Pattern HINT = Pattern.compile(
            "keys?$|pass|secret|token|credential|salt$|pepper$|identityvalue$|auth(?:orization|code)?$|appcode$|signature$");

    /** Before a credential's name, these make it the name of a feature or of something public, as in {@code reset-password}. */
    private static final Set<String> QUALIFIERS = toSet(
            "reset forgot forget change update recover recovery confirm use show hide require required enable allow check"
                    + " validate invalid wrong max min per public pub publishable site existing pull");

    /** As the last word, these name a property of a credential. */
    private static final Set<String> PROPERTIES = toSet(
            "id ids name names alias type prefix header path file location url uri class algorithm version region pattern regex"
                    + " format template message");

    /** Placeholders of other tools, and values that are encrypted or kept elsewhere. */
    private static final Pattern STAND_IN = Pattern.compile(
            "(?s)\\{cipher}.*+|ENC\\(.*+|#\\{.*+|\\{\\{.*+|\\{[\\w.-]*+}|\\[]|@[\\w.-]++@|%[\\w.-]++%|%s|<.*>|<[A-Za-z_-]++"
                    + "|\\$[A-Z_][A-Z0-9_]*+|\\$\\(.*+|\\$\\d|(\\W)\\1*+|(?:vault|arn):.*+|__[A-Z_]++|(?:[A-Z]++_)++(?:SECRET|TOKEN|KEY|PASSWORD)");
    /** Words that ask the reader to fill in a blank, or say that the value is not used. */
    private static final Pattern BLANK = Pattern.compile(
            "(?i)^(?=.*(?:key|secret|token|passw|pwd)).*(?:(?<![a-z\\d])(?:your|you[_-]|dummy|mock|fake|placeholder)|[ _-]here$)"
                    + "|change[ _-]?(?:me|this)|^replace[ _-]?(?:me|this|with)|(?<![a-z\\d])xxx(?:\\b|_)|\\.{3}$|^([a-z])\\1{11}|[您你]的|请|填写|替换"
                    + "|^(?:todo|tbd|dummy|placeholder|missing|unused|empty|not[ _-]?(?:set|used|needed)|some[ _-]?(?:key|token|secret|password))$");

    private static final Pattern MASKED = Pattern.compile("\\*{4}|x{4}|X{4}|-\\?\\?");
    private static final Pattern WORDS = Pattern.compile("[\\p{L}\\d _.,:/\\[\\]-]++");
    private static final Pattern SWITCH = Pattern.compile("(?i)true|false|yes|no|on|off|null|none|enabled|disabled");
    private static final Pattern LOCATION =
            Pattern.compile("(?s)(?:[a-z][a-z0-9+-]*+://|classpath\\*?:|file:|[A-Za-z]:[\\\\/]|\\.{1,2}/|~/).*+");
    private static final Pattern FILE_NAME =
            Pattern.compile("\\.(?:pem|key|der|jks|p8|p12|pfx|json|txt|html|ftl|properties|ya?ml)$");
    private static final Pattern PATH = Pattern.compile("/[\\w./*{}-]*+");

    /** A sentence, or words in a script that tokens are not written in. */
    private static final Pattern TEXT = Pattern.compile("^\\p{Lu}\\p{Ll}++(?: \\p{L}|:?$)|[\\p{L}&&\\P{IsLatin}]{2}");
    /** A number, a duration or a time; a tokenizer's symbol; a list of roles; or the name of a setting, a header or a parameter. */
    private static final Pattern SETTING = Pattern.compile(
            "-?\\d{1,15}+(?:[.,_]\\d++){0,4}+(?i:e-?\\d++|[a-z]{0,2})|PT?\\d++[dhmsDHMS]|\\d{4}-\\d\\d-\\d\\d[T ].*+|\\[\\w++]"
                    + "|[A-Za-z_-]++[,|][A-Za-z_,| -]++|[A-Z]++_[A-Z_]++|[a-z-]++\\.[a-z-]++\\.[a-z.-]++"
                    + "|(?i:authorization|bearer|x-[a-z-]++|(?:access|refresh|auth|id)?[_-]?token|api[_-]?key|[\\w-]{0,40}cred(?:ential)?s)|[\\w-]++:");

    /** The password of a URL, of an Oracle address, or of a data source name of Go. */
    private static final Pattern URL_PASSWORD = Pattern.compile(
            "(?:://[^\\s:/@]*+:|:thin:[\\w#$]++/|(?:^|=)[\\w.-]++:(?=[^\\s@]++@(?:tcp|unix)\\())([^\\s/@]++)@");
    /** A setting inside a value: a parameter, an option, or a line of an embedded file. The groups are its name and its value. */
    private static final Pattern PARAMETER = Pattern.compile(
            "(?<![\\w.-])(?=[\\w.-]++(?:=| ?+=>?+ ?+[\"']|\" ?+: ?+\")|--[\\w.-]++ [^-]|(?<=\\n {0,16})[\\w.-]++: )"
                    + "([\\w.-]++)\"?+ ?+(?:=>?+|:)?+ ?+[\"']?+(?=([^\\s&;,\"'?:][^\\s&;,\"']{0,99}+))");

    private static final Pattern DEFAULT = Pattern.compile("(?<![$\\\\])\\$\\{([\\w.-]++):([^${}]++)}");
    /** In a shell, <code>${A:-b}</code> has the default {@code b}, and <code>${A:?b}</code> has none. */
    private static final Pattern SHELL_OPERATOR = Pattern.compile("(\\$\\{\\w++)(?:(:)[-=]|:\\?[^{}]*+|:\\d++:\\d++)");

    private static final Pattern ISSUED = Pattern.compile(
            "(?:sk-|[sr]k_(?:live|test)_|gh[pousr]_|github_pat_|glpat-|hf_|eyJ[\\w-]++\\.(?=eyJ)|(?:\\{bcrypt})?\\$2[aby]\\$\\d\\d\\$"
                    + "|xox[abp]-|AIza|attune_|(?:Bearer|Basic) |https://(?:hooks\\.slack\\.com/services|discord(?:app)?\\.com/api/webhooks"
                    + "|open\\.feishu\\.cn/open-apis/bot/v2/hook)/|https://qyapi\\.weixin\\.qq\\.com/cgi-bin/webhook/send\\?key=)([\\w/+=.-]{20,}+)");
    private static final Pattern PRIVATE_KEY = Pattern.compile("-----BEGIN [A-Z ]{0,20}PRIVATE KEY");
    /** What a policy for passwords demands: a letter, a digit and a symbol. */
    private static final Pattern STRONG =
            Pattern.compile("(?=.*[A-Za-z])(?=.*\\d)(?=.*[!@#$%&*?])[\\w!@#$%&*?.-]{8,}+");

    private static final Pattern TOKEN_CHARACTERS = Pattern.compile("[!-~]++");
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private static final Pattern BUNDLE = Pattern.compile("(?i)(?:^|/)(?:i18n|l10n|locales?|lang|translations)/"
            + "|(?:messages?|labels|texts|strings|translations|i18n|bundle)(?:_[a-z_]++)?\\.properties$"
            + "|(?<!application|config|db)_(?!qa|db|ci|st)[a-z]{2}(?:_[a-z]{2})?\\.properties$"
            + "|(?:^|[/_])[a-z]{2}[_-](?-i:(?!DB|QA)[A-Z]{2})\\.\\w++$");
    private static final Pattern LABEL = Pattern.compile("(?s)flags[.\\[].+\\.variants\\.[^.]++|(?:label|button)\\..+");
    private static final Pattern NO_WORD = Pattern.compile("[A-Za-z]\\d|\\d[A-Za-z]|^\\d++$");
    private static final Pattern SCRIPT = Pattern.compile(
            "(?i)\\.(?:mvel|groovy|gradle|drl|lua|[cm]?jsx?|tsx?|py|rb|php|java|kts?|scala|go|sql|tf)$");

    private CredentialRule() {}

    /**
     * Returns whether the value of a key has a credential in plaintext, or is only partly encrypted.
     *
     * @param file the name of the file, which says whether it is a message bundle
     */
    public static boolean matches(String file, String key, String value) {
        if (SecretMarks.isSecret(value)) return SecretValues.isPartlyEncrypted(value, true);
        if (value.contains(SecretSyntax.MASK)) return false;
        if (!SecretValues.hasPlaceholder(value)) return matchesLiteral(file, key, value);
        String spring = SHELL_OPERATOR.matcher(value).replaceAll("$1$2");
        return DEFAULT.matcher(spring).results().anyMatch(each -> matchesLiteral(file, each.group(1), each.group(2)))
                || matchesLiteral(
                        file,
                        key,
                        new Placeholders(name -> null).resolve(spring).text());
    }

    /** Returns whether the rest of a line that starts with {@code NAME=} has a credential in plaintext. In a script, a literal has quotes. */
    static boolean matchesLine(String file, String name, String rest) {
        if (SecretMarks.isSecret(rest)) return SecretValues.isPartlyEncrypted(rest, false);
        if (rest.startsWith("#")) return false;
        boolean quoted = rest.startsWith("\"") || rest.startsWith("'");
        int end = quoted ? rest.indexOf(rest.charAt(0), 1) : rest.indexOf(" #");
        return (quoted || !SCRIPT.matcher(file).find())
                && matches(file, name, end < 0 ? rest : rest.substring(quoted ? 1 : 0, end));
    }

    private static boolean matchesLiteral(String file, String key, String value) {
        String stripped = value.strip();
        return (hasName(key, stripped) && !isLabel(file, key, stripped))
                || (hasForm(stripped) && !STAND_IN.matcher(stripped).matches());
    }

    /** Returns whether a key names a message or a flag's variant, and its value has only words. */
    private static boolean isLabel(String file, String key, String value) {
        return (BUNDLE.matcher(file).find() || LABEL.matcher(key).matches())
                && !NO_WORD.matcher(value).find();
    }

    /** Returns whether a text has a private key in PEM format. */
    static boolean hasPrivateKey(String text) {
        return text.contains("PRIVATE KEY") && PRIVATE_KEY.matcher(text).find();
    }

    private static boolean hasForm(String value) {
        if (value.length() < RANDOM_LENGTH_MIN) return false;
        return hasPrivateKey(value)
                || isIssued(value)
                || (value.indexOf('@') > 0
                        && URL_PASSWORD.matcher(value).results().anyMatch(each -> isLiteral(each.group(1))))
                || (hasStem(value)
                        && PARAMETER.matcher(value).results().anyMatch(each -> hasName(each.group(1), each.group(2))));
    }

    /** A random text has a digit or is a UUID, so most values need no pattern. */
    private static boolean isIssued(String value) {
        int at = 0;
        while (at < value.length() && value.charAt(at) != '-' && !Character.isDigit(value.charAt(at))) at++;
        if (at == value.length()) return false;
        Matcher issued = ISSUED.matcher(value);
        return issued.matches() && isRandom(issued.group(1));
    }

    private static boolean hasName(String key, String value) {
        if (value.isEmpty() || !hasStem(key)) return false;
        List<String> words = splitWords(key);
        int count = words.size();
        if (count == 0) return false;
        String last = words.get(count - 1);
        String name = String.join("", words.subList(Math.max(0, count - WORDS_COMPARED), count));
        boolean password =
                PASSWORD_WORDS.contains(last) || PASSWORD_NAME.matcher(name).find();
        if (!password && !HINT.matcher(name).find()) return false;
        if (PROPERTIES.contains(last)
                || (count > 1 && QUALIFIERS.contains(words.get(count - 2)))
                || (count > 2 && words.get(0).equals("logging") && words.get(1).equals("level"))
                || !isLiteral(value)
                || isOtherValue(value)) return false;
        if (password) return true;
        if (words.contains("claim")
                || words.subList(1, count).contains("template")
                || TEXT.matcher(value).find()
                || SETTING.matcher(value).matches()) return false;
        return TOKEN_NAME.matcher(name).find()
                || isRandom(value)
                || (count > 1
                        && words.get(count - 2).startsWith("password")
                        && STRONG.matcher(value).matches());
    }

    private static boolean hasStem(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        for (int i = 0; i < STEMS.size(); i++) if (lower.contains(STEMS.get(i))) return true;
        return false;
    }

    /** Returns whether a value is used as it is written, and not replaced by a tool or a person. */
    private static boolean isLiteral(String value) {
        return !SecretValues.hasPlaceholder(value)
                && !STAND_IN.matcher(value).matches()
                && !MASKED.matcher(value).find()
                && !(BLANK.matcher(value).find() && WORDS.matcher(value).matches() && !isRandom(value));
    }

    private static boolean isOtherValue(String value) {
        return SWITCH.matcher(value).matches()
                || LOCATION.matcher(value).matches()
                || FILE_NAME.matcher(value).find()
                || (PATH.matcher(value).matches() && !isRandom(value))
                || value.startsWith("-----BEGIN");
    }

    private static Set<String> toSet(String words) {
        return Set.of(words.split(" ", -1));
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
