package dev.attune.cli.api;

import dev.attune.api.apply.VoteResponse;
import dev.attune.model.AttuneException;

/** Requests the vote of the running instances on content that is not published. */
public final class DryRunVotes {
    private DryRunVotes() {}

    /** A vote that cannot be held, as for too much content, is reported as unchecked. */
    public static VoteResponse request(ApiClient client, ApiRequest request) {
        try {
            return client.call(request, VoteResponse.class).body();
        } catch (AttuneException e) {
            return new VoteResponse(VoteResponse.UNCHECKED, "not checked: " + e.getMessage());
        }
    }
}
