package dev.attune.services.auth;

import dev.attune.access.FilePermissions;
import dev.attune.api.access.AccessReview;
import dev.attune.api.access.TokenActivity;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A user, login, token, group or workload, with the permissions that its requests get. See {@link AccessReview.Holder} for the fields.
 *
 * @param parts the permissions from its role and from each grant
 * @param activity null unless it is a token
 */
public record AccessHolder(
        String kind,
        String name,
        String detail,
        FilePermissions permissions,
        Map<AccessReview.Source, FilePermissions> parts,
        @Nullable TokenActivity activity) {}
