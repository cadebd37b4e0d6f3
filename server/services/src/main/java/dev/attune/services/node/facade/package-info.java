/** The interface between the services and the compatibility APIs. */
@NullMarked
package dev.attune.services.node.facade;

import org.jspecify.annotations.NullMarked;
