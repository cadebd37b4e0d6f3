package dev.attune.api.signals;

/** The response to an Alertmanager. It has no names, because the sender may lack the permission to read. */
public record AlertReceipt(int received) {}
