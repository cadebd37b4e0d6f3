package dev.attune.api.notify;

import java.util.List;

/** The channels of an environment. */
public record ChannelListResponse(List<ChannelResponse> channels) {}
