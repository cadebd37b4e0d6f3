package dev.attune.config.release;

import dev.attune.model.config.Audience;
import java.util.ArrayList;
import java.util.List;

/**
 * A request to set a canary (gray) rule.
 *
 * @param position the index among the file's rules, where 0 is evaluated first; -1 to keep the position of an existing
 *     rule, or to append a new one
 * @param salt the hash salt that selects a percentage of instances; used only for a new rule
 */
public record GrayDraft(String name, Audience audience, int position, String salt) {
    /** Returns the rules with this one added or replaced. */
    public List<GrayRule> laidInto(List<GrayRule> rules, long release) {
        List<GrayRule> left = new ArrayList<>(rules);
        int at = -1;
        String drawnFrom = salt;
        for (int i = 0; i < rules.size(); i++)
            if (rules.get(i).name().equals(name)) {
                at = i;
                drawnFrom = rules.get(i).salt();
                left.remove(i);
            }
        int place = position >= 0 ? Math.min(position, left.size()) : at >= 0 ? at : left.size();
        left.add(place, new GrayRule(name, audience, release, drawnFrom));
        return left;
    }
}
