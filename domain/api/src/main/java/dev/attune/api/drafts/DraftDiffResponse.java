package dev.attune.api.drafts;

import dev.attune.api.files.DiffResponse;
import java.util.List;

/** The keys in which a content differs from a release. Encrypted values are masked. */
public record DraftDiffResponse(List<DiffResponse.Key> keys) {}
