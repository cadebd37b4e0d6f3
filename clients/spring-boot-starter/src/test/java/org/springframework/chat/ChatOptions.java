package org.springframework.chat;

/** A nested part of {@link ChatProperties} that a running component keeps. */
public class ChatOptions {
    private String model = "";
    private String effort = "";

    public String getModel() {
        return model;
    }

    public void setModel(String model) {
        this.model = model;
    }

    public String getEffort() {
        return effort;
    }

    public void setEffort(String effort) {
        this.effort = effort;
    }
}
