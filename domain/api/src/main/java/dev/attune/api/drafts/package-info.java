/** Reading and editing the keys of a content that is not released. */
@NullMarked
package dev.attune.api.drafts;

import org.jspecify.annotations.NullMarked;
