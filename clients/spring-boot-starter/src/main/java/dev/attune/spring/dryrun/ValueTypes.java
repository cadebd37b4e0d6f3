package dev.attune.spring.dryrun;

import java.lang.reflect.Modifier;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.Type;
import org.springframework.core.env.PropertyResolver;
import org.springframework.core.io.ClassPathResource;

/** Decides which classes really run in a dry run, and converts values between the dry run and real code. */
final class ValueTypes {
    private static final String IMMUTABLE_NAMES =
            "java\\.lang\\.(String|Integer|Long|Short|Byte|Double|Float|Boolean|Character)"
                    + "|java\\.(time|math)\\.\\w+|java\\.time\\.format\\.DateTimeFormatter|java\\.net\\.URI|java\\.util\\.(UUID|Locale|Currency|regex\\.Pattern)"
                    + "|org\\.springframework\\.(util\\.unit\\.DataSize|scheduling\\.support\\.CronExpression)";
    private static final ClassNamePattern IMMUTABLE = new ClassNamePattern(IMMUTABLE_NAMES);
    // A dry run reaches only its own instances of these classes, so it may modify them.
    private static final ClassNamePattern RUNNABLE = new ClassNamePattern(
            IMMUTABLE_NAMES
                    + "|java\\.lang\\.(Object|Enum|StringBuilder|CharSequence|Math|Number|Comparable|Iterable|Runnable)"
                    + "|java\\.nio\\.charset\\.(Standard)?Charsets?|java\\.text\\.(SimpleDate|Decimal)Format|java\\.security\\.MessageDigest"
                    + "|java\\.util\\.(Objects|Optional\\w*|Arrays|Collections?|Comparator|Iterator|\\w*(List|Set|Map)|Map\\$Entry|Base64.*|HexFormat"
                    + "|regex\\.Matcher|function\\.\\w+|stream\\.(\\w*Stream|Collectors)|concurrent\\.(TimeUnit|ConcurrentHashMap))");
    // Methods of these classes that block, use other threads, touch global state or give varying results.
    private static final Pattern EXCLUDED_METHODS =
            Pattern.compile("(sleep|timed|wait|notify|parallel|random|shuffle|system|tick|generate|iterate|range).*"
                    + "|now|setDefault|toURL|hashCode|getClass|get(Integer|Long|Boolean)");
    private static final Pattern ENVIRONMENT_METHODS =
            Pattern.compile("(get|getRequired|contains)Property|resolve\\w*Placeholders");

    private ValueTypes() {}

    static boolean isRunnable(Class<?> owner, String method) {
        if (PropertyResolver.class.isAssignableFrom(owner))
            return ENVIRONMENT_METHODS.matcher(method).matches();
        // A switch over strings needs their hash codes.
        if (owner == String.class) return true;
        if (isPlainEnum(owner)
                && List.of("values", "valueOf", "name", "ordinal", "equals").contains(method)) return true;
        return RUNNABLE.matches(owner) && !EXCLUDED_METHODS.matcher(method).matches();
    }

    /** An enum with other state can be a singleton that opens a resource when it is initialized. */
    static boolean isPlainEnum(Class<?> type) {
        return type.isEnum()
                && Arrays.stream(type.getDeclaredFields())
                        .allMatch(field -> field.isEnumConstant()
                                || field.isSynthetic()
                                || (Modifier.isFinal(field.getModifiers())
                                        && (field.getType().isPrimitive() || IMMUTABLE.matches(field.getType()))));
    }

    static boolean isImmutable(Object value) {
        if (value instanceof Collection<?> elements)
            return value.getClass().getName().startsWith("java.util.ImmutableCollections")
                    && elements.stream().allMatch(ValueTypes::isImmutable);
        return value instanceof Enum<?>
                || value instanceof Class<?>
                || value instanceof Charset
                || value.getClass() == ClassPathResource.class
                || value instanceof PropertyResolver
                || IMMUTABLE.matches(value.getClass());
    }

    /** Returns the content of an immutable value, and the type of any other value. Runs no application code. */
    static String describe(Object value) {
        if (value instanceof SimulatedObject object && object.standIn != null) return object.standIn.label();
        if (value instanceof Enum<?> constant) return constant.name();
        if (!isImmutable(value) || value instanceof PropertyResolver)
            return SimulatedHeap.typeOf(value).getName();
        return value instanceof Collection<?> elements
                ? elements.stream().map(ValueTypes::describe).toList().toString()
                : value.toString();
    }

    /** Returns a copy of a value of the application, or the unknown value if it cannot be copied. */
    static Object copy(@Nullable Object value, Class<?> declared) {
        try {
            return fromReal(value == null ? null : copyKnown(value), declared);
        } catch (UndecidableException | ArrayStoreException e) {
            return SpecialValue.UNKNOWN;
        }
    }

    private static Object copyKnown(@Nullable Object value) {
        if (value == null || value instanceof SortedSet<?> || value instanceof SortedMap<?, ?>)
            throw new UndecidableException();
        if (isImmutable(value)) return value;
        if (value instanceof Object[] array)
            return Arrays.stream(array).map(ValueTypes::copyKnown).toList().toArray(array.clone());
        if (!value.getClass().getName().startsWith("java.util.")) throw new UndecidableException();
        if (value instanceof Optional<?> optional) return optional.map(ValueTypes::copyKnown);
        if (value instanceof List<?> list)
            return new ArrayList<>(list.stream().map(ValueTypes::copyKnown).toList());
        if (value instanceof Set<?> set)
            return new LinkedHashSet<>(set.stream().map(ValueTypes::copyKnown).toList());
        if (!(value instanceof Map<?, ?> map)) throw new UndecidableException();
        Map<Object, Object> entries = new LinkedHashMap<>();
        map.forEach((key, each) -> entries.put(copyKnown(key), copyKnown(each)));
        return entries;
    }

    /** On the stack, a boolean, byte, char or short is an integer. */
    static Object fromReal(@Nullable Object value, Class<?> declared) {
        if (value == null) return SpecialValue.NULL;
        if (!declared.isPrimitive() || value instanceof SpecialValue) return value;
        if (value instanceof Boolean flag) return flag ? 1 : 0;
        if (value instanceof Character character) return (int) character;
        return NumericInstructions.convert(
                (Number) value, Type.getDescriptor(declared).charAt(0));
    }

    static @Nullable Object toReal(Object value, Class<?> declared) {
        if (value == SpecialValue.UNKNOWN) throw new UndecidableException();
        if (value == SpecialValue.NULL) return null;
        if (!(value instanceof Integer number)) return value;
        if (declared == boolean.class) return number != 0;
        if (declared == char.class) return (char) number.intValue();
        if (declared == byte.class) return number.byteValue();
        if (declared == short.class) return number.shortValue();
        return value;
    }
}
