package dev.attune.api.cluster;

import java.util.List;

/** All members. */
public record MemberList(List<MemberReport> members) {}
