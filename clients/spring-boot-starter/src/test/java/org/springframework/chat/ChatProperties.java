package org.springframework.chat;

import org.springframework.boot.context.properties.ConfigurationProperties;

/** Stands for the properties of a Spring project, which the starter recognizes by their package. */
@ConfigurationProperties("chat")
public class ChatProperties {
    private final ChatOptions options = new ChatOptions();

    public ChatOptions getOptions() {
        return options;
    }
}
