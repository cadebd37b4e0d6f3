package dev.attune.server.login;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchScope;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A search of a subtree.
 *
 * @param filter an LDAP filter with placeholders such as <code>{name}</code>
 */
public record LdapSearch(String baseDn, String filter) {
    // Nested groups can take over ten seconds in a large Active Directory.
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

    public LdapSearch {
        if (!DN.isValidDN(baseDn))
            throw new IllegalArgumentException("LDAP base DN: " + baseDn + " (expected: as in dc=example,dc=org)");
    }

    /**
     * Returns this search if its filter is well-formed, and uses some of the placeholders and no others. A filter without one would
     * give the same result for everybody.
     */
    public LdapSearch requireValid(String option, String... placeholders) {
        String rest = filter;
        for (String each : placeholders) rest = rest.replace("{" + each + "}", "x");
        if (rest.equals(filter) || PLACEHOLDER.matcher(rest).find())
            throw new IllegalArgumentException(option + ": " + filter + " (expected: a filter with {"
                    + String.join("} or {", placeholders) + "})");
        try {
            Filter.create(rest);
        } catch (LDAPException e) {
            throw new IllegalArgumentException(option + ": " + filter + " (expected: an LDAP filter)", e);
        }
        return this;
    }

    /** Returns the request for these values. They are escaped, so they cannot change the structure of the filter. */
    SearchRequest toRequest(Map<String, String> values, String... attributes) throws LDAPException {
        String filled = PLACEHOLDER
                .matcher(filter)
                .replaceAll(
                        found -> Matcher.quoteReplacement(Filter.encodeValue(values.getOrDefault(found.group(1), ""))));
        SearchRequest request = new SearchRequest(baseDn, SearchScope.SUB, Filter.create(filled), attributes);
        request.setResponseTimeoutMillis(TIMEOUT_MILLIS);
        return request;
    }

    /** Returns this search for any value of a placeholder. */
    LdapSearch withWildcard(String placeholder) {
        return new LdapSearch(baseDn, filter.replace("{" + placeholder + "}", "*"));
    }

    /** Limits a request to the entries that have one of the values in one of the attributes. */
    static SearchRequest narrow(SearchRequest request, List<String> attributes, Collection<String> values) {
        List<Filter> any = attributes.stream()
                .flatMap(attribute -> values.stream().map(value -> Filter.createEqualityFilter(attribute, value)))
                .toList();
        request.setFilter(Filter.createANDFilter(Filter.createORFilter(any), request.getFilter()));
        return request;
    }
}
