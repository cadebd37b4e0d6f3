package dev.attune.api.notify;

import java.util.List;

/** The pending deliveries in the order of sending, then the finished ones, newest first. */
public record DeliveryListResponse(List<DeliveryResponse> deliveries) {}
