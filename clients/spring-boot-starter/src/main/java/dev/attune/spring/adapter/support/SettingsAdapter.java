package dev.attune.spring.adapter.support;

import dev.attune.spring.adapter.ComponentAdapter;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import java.util.Map;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** An adapter for a component that has only numeric settings. */
public abstract class SettingsAdapter implements ComponentAdapter {
    /** Returns the settings of the running component. The group is empty if the application has no such component. */
    protected abstract SettingGroup findSettings();

    @Override
    public final boolean handles(ConfigurationPropertyName key) {
        return findSettings().handles(key);
    }

    @Override
    public boolean validatesDryRuns() {
        return true;
    }

    @Override
    public final void validate(PropertyChange change) {
        findSettings().validate(change);
    }

    @Override
    public void apply(PropertyChange change, UndoLog undo) {
        findSettings().apply(change, undo);
    }

    @Override
    public final Map<String, String> currentValues() {
        return findSettings().currentValues();
    }
}
