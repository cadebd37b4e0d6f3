package dev.attune.facades.nacos;

import dev.attune.http.Reply;
import org.jspecify.annotations.Nullable;

/** The versions of Nacos' HTTP API. They differ in the names of parameters and fields, and in the envelope of responses. */
enum NacosApi {
    V1("group", "tenant"),
    V2("group", "namespaceId"),
    V3("groupName", "namespaceId");

    private final String groupParameter;
    private final String namespaceParameter;

    /**
     * The envelope of v2 and v3 responses.
     *
     * @param code 0 for success
     */
    record Result(
            int code, @Nullable String message, @Nullable Object data) {}

    NacosApi(String groupParameter, String namespaceParameter) {
        this.groupParameter = groupParameter;
        this.namespaceParameter = namespaceParameter;
    }

    String groupParameter() {
        return groupParameter;
    }

    String namespaceParameter() {
        return namespaceParameter;
    }

    /** Returns a successful JSON response. */
    Reply respond(Object data) {
        return Reply.json(200, this == V1 ? data : new Result(0, "success", data));
    }

    /** Returns the id under which responses show a namespace. */
    String showNamespace(String tenant) {
        return this == V3 && tenant.isEmpty() ? "public" : tenant;
    }
}
