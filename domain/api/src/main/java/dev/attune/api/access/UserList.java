package dev.attune.api.access;

import java.util.List;

/** The local users, and the other people who are logged in. */
public record UserList(List<UserInfo> users) {}
