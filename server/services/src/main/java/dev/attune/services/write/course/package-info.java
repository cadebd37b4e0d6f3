/**
 * Step 5 of a write: {@link dev.attune.services.write.course.CourseChooser} decides whether it is stored at once, voted on, tested or queued.
 * {@code delivery} supplies the facts, and carries out the course.
 */
@NullMarked
package dev.attune.services.write.course;

import org.jspecify.annotations.NullMarked;
