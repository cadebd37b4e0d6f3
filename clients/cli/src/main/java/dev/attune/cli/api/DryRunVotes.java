package dev.attune.cli.api;

import dev.attune.api.apply.VoteResponse;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;

/** Requests the vote of the running instances on content that is not published. */
public final class DryRunVotes {
    private DryRunVotes() {}

    /** A vote that cannot be held, as on an older node or for too much content, is reported as unchecked. */
    public static VoteResponse request(ApiClient client, ApiRequest request) {
        try {
            return client.call(request, VoteResponse.class).body();
        } catch (AttuneException e) {
            String cause = e.code() == ErrorCode.NOT_FOUND ? "the node has an earlier version" : e.getMessage();
            return new VoteResponse("unchecked", "not checked: " + cause);
        }
    }
}
