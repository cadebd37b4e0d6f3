package dev.attune.config.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.JsonSchemaException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Refuses numbers with huge exponents. The schema library writes out all their digits to compare or divide them. */
final class NumberLimit {
    /** Above the range of a double. */
    static final int EXPONENT_MAX = 400;

    private static final Pattern SCIENTIFIC = Pattern.compile("[+-]?[0-9.]++[eE][+-]?([0-9]++)");

    private NumberLimit() {}

    /** Checks every number in a tree. */
    static void check(JsonNode tree) {
        if (tree.isBigDecimal())
            checkExponent((double) tree.decimalValue().precision()
                    - 1
                    - tree.decimalValue().scale());
        tree.forEach(NumberLimit::check);
    }

    /** Checks a string that may be read as a number. */
    static void checkText(String text) {
        Matcher number = SCIENTIFIC.matcher(text);
        if (number.matches()) checkExponent(Double.parseDouble(number.group(1)));
    }

    private static void checkExponent(double exponent) {
        if (Math.abs(exponent) > EXPONENT_MAX)
            throw new JsonSchemaException(
                    "a number has an exponent above " + EXPONENT_MAX + " or below -" + EXPONENT_MAX);
    }
}
