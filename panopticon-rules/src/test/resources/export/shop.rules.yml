# Written by 'panopticon export'. Do not edit: change the rule files and export again.
# Ratings and votes: 0 healthy, 1 warning, 2 unknown, 3 critical.
# 'last_over_time(x[1ms])' ignores old results, because a rule that fails leaves its last result visible.
# Each check starts with a comment that has its name, as component/check, and its conditions. A voter that meets
# neither 'healthy' nor 'warning' is critical, unless 'else' says otherwise. 'combine' turns the votes into a rating:
# - quorum: healthy if all are, a warning if more than half are healthy or warn, and otherwise critical.
# - X, warning at Y: healthy if X are, a warning if Y are healthy or warn, and otherwise critical.
# - worst: the worst vote, and at least unknown if half or more are missing. 'of N' is the number of expected voters.
# How to read the votes of a check, from the inside out:
# - Each series gets a vote. Of alternatives that are joined by 'or', the first that has the series decides.
#   A comparison keeps the series for which it holds, so they can be chained; with 'bool' it gives 1 or 0 instead.
#   '(x or N * group by(...)(y))' is x, or the value of 'absent' where x has no sample.
#   'group without()' turns any value into 1. '<= +Inf' drops NaN, and '<= bool +Inf == 0' finds it.
#   'unless on(x) vector(1)' drops the series that lack the label x. What is dropped is left to the last alternative.
# - A vote that ends in .5 is 'silent': the samples are unusable. It counts as the rating before the .5, and so does an
#   expected voter without samples ('unheard'). 2.9 and 9 are 'several': PromQL cannot join the samples, because a
#   query has different values for the same labels, or a sample lacks one of these labels. 2.9 gives way to a
#   critical series (3); 9 is used where that series may be wrongly joined.
# - 'max by' takes the worst vote of each voter (a host is an instance without its port), and 'count_values' counts them.
# - A last 'unless on()' drops all votes while the samples cannot be trusted. The check is then unknown.
groups:
- name: 'panopticon shop'
  interval: 15s
  rules:

  # The count of a vote that no voter gives.
  - record: panopticon:no_votes
    labels: {cluster: shop}
    expr: |-
     label_replace(vector(0), "vote","0","","") or label_replace(vector(0), "vote","1","","") or label_replace(vector(0), "vote","2","","") or label_replace(vector(0), "vote","3","","")
     or label_replace(vector(0), "vote","silent","","") or label_replace(vector(0), "vote","unheard","","") or label_replace(vector(0), "vote","several","","")
  # Jobs that two servers have stored, or that push their samples and so have no 'up'. The last series
  # shows that this rule has run. Without it, all checks are unknown.
  - record: panopticon:untrusted
    labels: {cluster: shop}
    expr: |-
     label_replace(group by(job)(count without(prometheus_replica,replica)(up{prometheus_replica!=""} or up{replica!=""}) > 1), "reason","replicas","","")
     or label_replace(group by(job)({__name__=~"target_info|push_time_seconds",job="web"} unless on(job) up{job="web"}), "reason","pushes","","")
     or label_replace(vector(0), "reason","none","","")

  # db/space (shop.yaml:8)
  # value: free / total; healthy: value >= 0.2; warning: value >= 0.1; combine: worst of 3; no data: unknown; for: 1m
  # The samples of each query, and the rows to rate. With 'join-on', these steps are not needed.
  - record: panopticon_numbers:0f9bb901:raw
    expr: |-
     label_replace(vector(1), "_n",":asked","","")
     or label_replace(label_replace(db_free_bytes,"_host","$1","instance","(.*://.*|([\\da-fA-F.]*:){2,}\\d+|.*?)(:\\d+)?"), "_n","free","","")
     or label_replace(label_replace(db_size_bytes,"_host","$1","instance","(.*://.*|([\\da-fA-F.]*:){2,}\\d+|.*?)(:\\d+)?"), "_n","total","","")
     or (label_replace(group without(_name,instance,job)(label_replace(db_size_bytes,"_host","$1","instance","(.*://.*|([\\da-fA-F.]*:){2,}\\d+|.*?)(:\\d+)?"))
       and on(_host) count by(_host)(group without(_name,instance,job)(label_replace(db_size_bytes,"_host","$1","instance","(.*://.*|([\\da-fA-F.]*:){2,}\\d+|.*?)(:\\d+)?"))) > 1
       and on(_host) sum by(_host)(count without(_v)(count_values without(_name,instance,job)("_v", label_replace(db_free_bytes,"_host","$1","instance","(.*://.*|([\\da-fA-F.]*:){2,}\\d+|.*?)(:\\d+)?")))) == 1, "_n",":part","","")
      or on(_host) label_replace(group without()(label_replace(db_free_bytes,"_host","$1","instance","(.*://.*|([\\da-fA-F.]*:){2,}\\d+|.*?)(:\\d+)?")), "_n",":row","",""))
  # The numbers of each row: the sample with the same labels, or else the only one of the voter
  - record: panopticon_numbers:0f9bb901
    expr: |-
     (label_replace(vector(1), "_n",":asked","","")
      or label_replace(group without()(last_over_time(panopticon_numbers:0f9bb901:raw{_n=~":row|:part"}[1ms])), "_n",":heard","","")
      or label_replace((panopticon_numbers:0f9bb901:raw{_n=":part"} * ignoring(_name,instance,job,_n) group_left() max without(_name,instance,job)(last_over_time(panopticon_numbers:0f9bb901:raw{_n="free"}[1ms]))
        or panopticon_numbers:0f9bb901:raw{_n=":part"} * on(_host) group_left() max by(_host)(last_over_time(panopticon_numbers:0f9bb901:raw{_n="free"}[1ms]) unless ignoring(_name,instance,job,_n) last_over_time(panopticon_numbers:0f9bb901:raw{_n=~":row|:part"}[1ms]))
        or panopticon_numbers:0f9bb901:raw{_n=":row"} * ignoring(_n) last_over_time(panopticon_numbers:0f9bb901:raw{_n="free"}[1ms]))
       unless on(_host) count without(_v)(count_values by(_host)("_v", last_over_time(panopticon_numbers:0f9bb901:raw{_n="free"}[1ms]))) > 100, "_n","free","","")
      or label_replace(panopticon_numbers:0f9bb901:raw{_n=~":row|:part"} * ignoring(_name,instance,job,_n) group_left() max without(_name,instance,job)(last_over_time(panopticon_numbers:0f9bb901:raw{_n="total"}[1ms]))
       or panopticon_numbers:0f9bb901:raw{_n=~":row|:part"} * on(_host) group_left() max by(_host)(last_over_time(panopticon_numbers:0f9bb901:raw{_n="total"}[1ms]) unless ignoring(_name,instance,job,_n) last_over_time(panopticon_numbers:0f9bb901:raw{_n=~":row|:part"}[1ms])), "_n","total","",""))
     and on() last_over_time(panopticon_numbers:0f9bb901:raw{_n=":asked"}[1ms])
  # The voters whose samples may belong together in other ways; usually none
  - record: panopticon_numbers:0f9bb901:several
    expr: |-
     (label_replace(vector(1), "_n",":asked","","")
      or label_replace(group by(_host)(count without(_v)(count_values without(_name,instance,job)("_v", last_over_time(panopticon_numbers:0f9bb901:raw{_n="total"}[1ms]))) > 1
       or count by(_host,_n)(group without(_name,instance,job)(last_over_time(panopticon_numbers:0f9bb901:raw{_n="total"}[1ms]) and ignoring(_name,instance,job,_n) last_over_time(panopticon_numbers:0f9bb901:raw{_n=~":row|:part"}[1ms]))) < on(_host) group_left() count by(_host)(last_over_time(panopticon_numbers:0f9bb901:raw{_n=":part"}[1ms]))
       or last_over_time(panopticon_numbers:0f9bb901:raw{_n=~"free|total"}[1ms]) unless ignoring(_name,instance,job,_n) last_over_time(panopticon_numbers:0f9bb901:raw{_n=~":row|:part"}[1ms])
        and on(_host,_n) count by(_host,_n)(group without(_name,instance,job)(last_over_time(panopticon_numbers:0f9bb901:raw{_n=~"free|total"}[1ms]))) > 1
       or (last_over_time(panopticon_numbers:0f9bb901:raw{_n=~"free|total"}[1ms]) unless ignoring(_name,instance,job,_n) last_over_time(panopticon_numbers:0f9bb901:raw{_n=~":row|:part"}[1ms])
          unless ignoring(_host,_name,instance,job,_n) vector(1)
          unless (last_over_time(panopticon_numbers:0f9bb901:raw{_n=~"free|total"}[1ms]) and ignoring(_host,_name,_n) up
           unless on(_host) (count by(_host)(group by(_host,job,instance)(last_over_time(panopticon_numbers:0f9bb901:raw{_n=~"free|total"}[1ms]))) > 1
            and on(_host) count by(_host)(group without(_name,instance,job)(label_replace(up and on(job,instance) last_over_time(panopticon_numbers:0f9bb901:raw{_n=~"free|total"}[1ms]), "_host","$1","instance","(.*://.*|([\\da-fA-F.]*:){2,}\\d+|.*?)(:\\d+)?"))) > 1)
           unless on(_host) (last_over_time(panopticon_numbers:0f9bb901:raw{_n=~"free|total"}[1ms]) unless ignoring(_host,_name,instance,job,_n) vector(1) unless on(job,instance) up))
         or (last_over_time(panopticon_numbers:0f9bb901:raw{_n=~"free|total"}[1ms]) and on(job,instance) (up and ignoring(_host,_name,instance,job,_n) vector(1))
            and on(_host) (last_over_time(panopticon_numbers:0f9bb901:raw{_n=~"free|total"}[1ms]) and on(job,instance) (up unless ignoring(_host,_name,instance,job,_n) vector(1)))
           or last_over_time(panopticon_numbers:0f9bb901:raw{_n=~":row|:part"}[1ms]) and ignoring(_host,_name,instance,job,_n) vector(1)
            and on(_host) (last_over_time(panopticon_numbers:0f9bb901:raw{_n=~":row|:part"}[1ms]) unless ignoring(_host,_name,instance,job,_n) vector(1))
           or last_over_time(panopticon_numbers:0f9bb901:raw{_n=~":row|:part"}[1ms]) and ignoring(_host,_name,instance,job,_n) up
            and on(_host) (last_over_time(panopticon_numbers:0f9bb901:raw{_n=~":row|:part"}[1ms]) unless ignoring(_host,_name,instance,job,_n) up))
          and on(_host) group without(_name,instance,job)(last_over_time(panopticon_numbers:0f9bb901:raw{_n="total"}[1ms]) and ignoring(_name,instance,job,_n) last_over_time(panopticon_numbers:0f9bb901:raw{_n=~":row|:part"}[1ms])))
        and on(_host) count by(_host,_n)(group without(_name,instance,job)(last_over_time(panopticon_numbers:0f9bb901:raw{_n=~"free|total"}[1ms]))) > 1
       or count by(_host)(last_over_time(panopticon_numbers:0f9bb901:raw{_n=~":row|:part"}[1ms])) > 100
        and exp(sum by(_host)(ln(count without(_v)(count_values by(_host,_n)("_v", last_over_time(panopticon_numbers:0f9bb901:raw{_n=~"free|total"}[1ms])))))) > 100.5
        unless count without(_v)(count_values by(_host)("_v", last_over_time(panopticon_numbers:0f9bb901:raw{_n="free"}[1ms]))) > 100), "_n",":ambiguous","",""))
     and on() last_over_time(panopticon_numbers:0f9bb901:raw{_n=":asked"}[1ms])
  # The votes
  - record: panopticon:check_votes
    labels: {cluster: shop, component: db, check: space}
    expr: |-
     (label_replace(label_replace(count_values("vote", max by(_host)(
       9 * group by(_host)(group without(_n)(last_over_time(panopticon_numbers:0f9bb901{_n=":heard"}[1ms])) and on(_host) last_over_time(panopticon_numbers:0f9bb901:several{_n=":ambiguous"}[1ms]))
       or ((1 + 2 * (last_over_time(panopticon_numbers:0f9bb901{_n="free"}[1ms]) / ignoring(_n) (last_over_time(panopticon_numbers:0f9bb901{_n="total"}[1ms]) != 0) < 0.2 < bool 0.1)
          or ignoring(_n) 0 * group without()(last_over_time(panopticon_numbers:0f9bb901{_n="free"}[1ms]) / ignoring(_n) (last_over_time(panopticon_numbers:0f9bb901{_n="total"}[1ms]) != 0) >= 0.2))
         unless on(_host) vector(1)
        or ignoring(_n) 1.5 * group without(_n)(last_over_time(panopticon_numbers:0f9bb901{_n=":heard"}[1ms])))
      )), "vote","silent","vote","1.5"), "vote","several","vote","9") or on(vote) panopticon:no_votes{cluster="shop",vote!~"2|unheard"})
     and on() last_over_time(panopticon_numbers:0f9bb901{_n=":asked"}[1ms]) and on() last_over_time(panopticon_numbers:0f9bb901:several{_n=":asked"}[1ms])
     unless on() (panopticon:untrusted{cluster="shop",reason="replicas"}
      and on() (count without(prometheus_replica,replica)(db_free_bytes{prometheus_replica!=""} or db_free_bytes{replica!=""}) > 1
       or count without(prometheus_replica,replica)(db_size_bytes{prometheus_replica!=""} or db_size_bytes{replica!=""}) > 1))

  # web/up: Scrapes of job web (shop.yaml:16)
  # healthy: value == 1; combine: quorum of 3; no data: critical
  - record: panopticon:check_votes
    labels: {cluster: shop, component: web, check: up}
    expr: |-
     (label_replace(count_values("vote", max by(_host)(label_replace(
       3 * (up{job="web"} <= +Inf != bool 1) unless on(instance) vector(1)
       or 3.5 * group without()(up{job="web"}),
      "_host","$1","instance","(.*://.*|([\\da-fA-F.]*:){2,}\\d+|.*?)(:\\d+)?"))), "vote","silent","vote","3.5") or on(vote) panopticon:no_votes{cluster="shop",vote=~"0|3|silent"})
     unless on() panopticon:untrusted{cluster="shop",job="web"}

  # The expected voters without samples.
  - record: panopticon:check_votes
    labels: {cluster: shop, vote: unheard}
    expr: |-
     clamp_min(3 - sum by(component,check)(last_over_time(panopticon:check_votes{cluster="shop"}[1ms])), 0)

  # When the store last had series of this cluster. After a day without, only critical ratings count.
  - record: panopticon_numbers:last_data
    labels: {cluster: shop}
    expr: |-
     vector(time()) and on() (panopticon:check_votes{cluster="shop",vote!="unheard"} > 0 or group(up{job="web"}) or group(db_free_bytes) or group(db_size_bytes))
     or max(last_over_time(panopticon_numbers:last_data{cluster="shop"}[86400s])) or vector(-172800)

  - record: panopticon_numbers:targets
    labels: {cluster: shop}
    expr: |-
     label_replace(vector(0), "component","db","","")
  - record: panopticon_numbers:down_targets
    labels: {cluster: shop}
    expr: |-
     label_replace(group by(job,instance)(up == 0 and on(job,instance) (db_free_bytes offset 75s or db_size_bytes offset 75s or panopticon_numbers:down_targets{cluster="shop",component="db"})), "component","db","","")
  - record: panopticon_numbers:sources
    labels: {cluster: shop}
    expr: |-
     label_replace(label_replace(999 - clamp_max(count(panopticon_numbers:down_targets{cluster="shop",component="db"}) or vector(0), 999) or vector(0), "check","space","",""), "component","db","","")
  # A lost sample is no repair. If a failing vote ends after the check has lost a source, such as a target, its
  # rating is kept until the source is back, the number of targets changes, or the rules do. The value is
  # 4 * the earlier number of sources + the rating.
  - record: panopticon_numbers:kept
    labels: {cluster: shop}
    expr: |-
     (max by(component,check)(panopticon_numbers:kept{cluster="shop"})
      unless on(component) (changes(panopticon_numbers:targets{cluster="shop"}[30001ms]) > 0 and panopticon_numbers:targets{cluster="shop"} > 0
       or changes(panopticon:component_fingerprint{cluster="shop"}[30001ms]) > 0)
     or 4 * max by(component,check)(max_over_time(panopticon_numbers:sources{cluster="shop"}[75s])
       unless on(component) (changes(panopticon_numbers:targets{cluster="shop"}[75s]) > 0 and panopticon_numbers:targets{cluster="shop"} > 0)) + (max by(component,check)(panopticon:check_rating{cluster="shop"} offset 15s) > 0)
      and on(component,check) panopticon:check_votes{cluster="shop",vote=~"1|2|3"} < panopticon:check_votes{cluster="shop",vote=~"1|2|3"} offset 15s) >= 4 * (max by(component,check)(panopticon_numbers:sources{cluster="shop"}) + 1)
  # The ratings of checks, from their votes. The first alternative that has a check decides: healthy (0),
  # critical (3), unknown (2), and otherwise a warning. A check without current votes is unknown.
  - record: panopticon:check_measured_rating
    labels: {cluster: shop}
    expr: |-
     max by(component,check)(((0 * group by(component,check)(sum by(component,check)(panopticon:check_votes{cluster="shop",check="space",vote!="0"}) == 0)
        or 3 * group by(component,check)(panopticon:check_votes{cluster="shop",check="space",vote="3"} > 0)
        or 2 * group by(component,check)(2 * sum by(component,check)(panopticon:check_votes{cluster="shop",check="space",vote=~"silent|unheard"}) >= sum by(component,check)(panopticon:check_votes{cluster="shop",check="space"})
         or panopticon:check_votes{cluster="shop",check="space",vote="several"} > 0)
        or group by(component,check)(panopticon:check_votes{cluster="shop",check="space",vote="unheard"}))
       and on(component,check) (last_over_time(panopticon:check_votes{cluster="shop",check="space",vote="unheard"}[1ms]) and on() last_over_time(panopticon:untrusted{cluster="shop",reason="none"}[1ms]))) >= scalar(3 * (max(panopticon_numbers:last_data{cluster="shop"}) < bool time() - 86400) or vector(0))
      or label_replace(last_over_time(panopticon_numbers:kept{cluster="shop"}[1ms]) % 4, "part","1","",""))
     or label_replace(label_replace(vector(2), "check","space","",""), "component","db","","")
  # Hold times: a worse rating counts when it has lasted for 'for' (min_over_time), and a better one after
  # 'recover-for' (max_over_time). In the first 'for' after a start with an empty store (nothing at 'offset'),
  # a check that is critical only because samples are missing is unknown.
  - record: panopticon:check_rating
    labels: {cluster: shop}
    expr: |-
     max by(component,check)(min_over_time(panopticon:check_measured_rating{cluster="shop"}[60001ms])) and on(component,check) last_over_time(panopticon:check_measured_rating{cluster="shop"}[1ms])
     or ((0 * group by(component,check)(sum by(component,check)(panopticon:check_votes{cluster="shop",check="up",vote!="0"}) == 0)
       or 3 * group by(component,check)(2 * sum by(component,check)(panopticon:check_votes{cluster="shop",check="up",vote="0"}) <= sum by(component,check)(panopticon:check_votes{cluster="shop",check="up"}))
       or group by(component,check)(panopticon:check_votes{cluster="shop",check="up",vote="unheard"}))
      and on(component,check) (last_over_time(panopticon:check_votes{cluster="shop",check="up",vote="unheard"}[1ms]) and on() last_over_time(panopticon:untrusted{cluster="shop",reason="none"}[1ms]))) >= scalar(3 * (max(panopticon_numbers:last_data{cluster="shop"}) < bool time() - 86400) or vector(0))
     or label_replace(label_replace(vector(2), "check","up","",""), "component","web","","")

  # The own rating of a component is its worst check.
  - record: panopticon:component_own_rating
    labels: {cluster: shop}
    expr: |-
     max by(component)(last_over_time(panopticon:check_rating{cluster="shop"}[1ms])
     or on() (panopticon:check_rating{cluster="shop"} or label_replace(vector(2), "component","db","","") or label_replace(vector(2), "component","web","","")))
  # The rating of a component is the worst of its own and of what its dependencies pass on.
  - record: panopticon:component_rating
    labels: {cluster: shop, component: db}
    expr: |-
     max(panopticon:component_own_rating{cluster="shop",component="db"} or vector(2) unless on() last_over_time(panopticon:component_own_rating{cluster="shop",component="db"}[1ms]))
  - record: panopticon:component_rating
    labels: {cluster: shop, component: web}
    expr: |-
     max(max(panopticon:component_own_rating{cluster="shop",component="web"})
     or label_replace(max(panopticon:component_own_rating{cluster="shop",component="db"}) >= bool 2, "part","1","","")
     or label_replace(vector(2) unless on() count(last_over_time(panopticon:component_own_rating{cluster="shop",component=~"web|db"}[1ms])) >= 2, "part","2","",""))
  # A component is a root cause if a check is worse than what its dependencies pass on.
  - record: panopticon:root_cause
    labels: {cluster: shop}
    expr: |-
     max by(component)(panopticon:check_rating{cluster="shop"} >= scalar(3 * (max(panopticon_numbers:last_data{cluster="shop"}) < bool time() - 86400) or vector(0))
      and on(component,check) last_over_time(panopticon:check_votes{cluster="shop",vote="0"}[1ms])
     or panopticon:check_rating{cluster="shop"} != 2 and on(component,check) last_over_time(panopticon:check_measured_rating{cluster="shop"}[1ms]))
     > (label_replace(max(last_over_time(panopticon:component_own_rating{cluster="shop",component="db"}[1ms])) >= bool 2, "component","web","","")
     or 0 * group by(component)(panopticon:check_rating{cluster="shop"}))
  - record: panopticon:component_fingerprint
    labels: {cluster: shop, match: '0'}
    expr: |-
     label_replace(vector(2225919076), "component","db","","") or label_replace(vector(3591935685), "component","web","","")

  # The source is a root cause if a check has no votes, or no vote is usable.
  - record: panopticon:root_cause
    labels: {cluster: shop, component: source}
    expr: |-
     vector(2)
     unless on() (count(max by(component,check)(panopticon:check_rating{cluster="shop"} >= scalar(3 * (max(panopticon_numbers:last_data{cluster="shop"}) < bool time() - 86400) or vector(0))
        and on(component,check) last_over_time(panopticon:check_votes{cluster="shop",vote="0"}[1ms])
       or panopticon:check_rating{cluster="shop"} != 2 and on(component,check) last_over_time(panopticon:check_measured_rating{cluster="shop"}[1ms]))) >= 2
      and on() last_over_time(panopticon:check_votes{cluster="shop",vote=~"0|1|2|3"}[1ms]) > 0
      and on() last_over_time(panopticon:untrusted{cluster="shop",reason="none"}[1ms]))
  # The cluster: its worst component, and at least unknown if no vote is usable.
  - record: panopticon:cluster_rating
    labels: {cluster: shop}
    expr: |-
     max(max(panopticon:component_rating{cluster="shop",component=~"db|web"}
      or vector(2) unless on() count(last_over_time(panopticon:component_rating{cluster="shop",component=~"db|web"}[1ms])) >= 2)
     or label_replace(vector(2) unless on() last_over_time(panopticon:check_votes{cluster="shop",vote=~"0|1|2|3"}[1ms]) > 0, "part","1","",""))
