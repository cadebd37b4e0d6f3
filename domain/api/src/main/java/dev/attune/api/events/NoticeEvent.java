package dev.attune.api.events;

import java.util.List;

/** The {@code change} event of the notice stream. */
public record NoticeEvent(long revision, List<Notice> notices) {}
