-- Lets business_day read old time zone names, such as `CET` and `Asia/Calcutta`. usher accepts them and browsers offer
-- some, but Postgres lacks them on Debian 13, unless the package tzdata-legacy is installed.

SET LOCAL lock_timeout = '5s';

-- The names are links in the IANA time zone database, version 2026f.
CREATE OR REPLACE FUNCTION analytics.current_zone_name(time_zone text) RETURNS text
LANGUAGE sql IMMUTABLE PARALLEL SAFE
AS $$
    SELECT coalesce('{
        "africa/asmera": "Africa/Asmara", "america/argentina/comodrivadavia": "America/Argentina/Catamarca",
        "america/buenos_aires": "America/Argentina/Buenos_Aires", "america/catamarca": "America/Argentina/Catamarca",
        "america/cordoba": "America/Argentina/Cordoba", "america/fort_wayne": "America/Indiana/Indianapolis",
        "america/godthab": "America/Nuuk", "america/indianapolis": "America/Indiana/Indianapolis",
        "america/jujuy": "America/Argentina/Jujuy", "america/knox_in": "America/Indiana/Knox",
        "america/louisville": "America/Kentucky/Louisville", "america/mendoza": "America/Argentina/Mendoza",
        "america/rosario": "America/Argentina/Cordoba", "antarctica/south_pole": "Antarctica/McMurdo",
        "asia/ashkhabad": "Asia/Ashgabat", "asia/calcutta": "Asia/Kolkata", "asia/choibalsan": "Asia/Ulaanbaatar",
        "asia/chungking": "Asia/Shanghai", "asia/dacca": "Asia/Dhaka", "asia/katmandu": "Asia/Kathmandu",
        "asia/macao": "Asia/Macau", "asia/rangoon": "Asia/Yangon", "asia/saigon": "Asia/Ho_Chi_Minh",
        "asia/thimbu": "Asia/Thimphu", "asia/ujung_pandang": "Asia/Makassar", "asia/ulan_bator": "Asia/Ulaanbaatar",
        "atlantic/faeroe": "Atlantic/Faroe", "australia/act": "Australia/Sydney",
        "australia/lhi": "Australia/Lord_Howe", "australia/north": "Australia/Darwin",
        "australia/nsw": "Australia/Sydney", "australia/queensland": "Australia/Brisbane",
        "australia/south": "Australia/Adelaide", "australia/tasmania": "Australia/Hobart",
        "australia/victoria": "Australia/Melbourne", "australia/west": "Australia/Perth",
        "brazil/acre": "America/Rio_Branco", "brazil/denoronha": "America/Noronha", "brazil/east": "America/Sao_Paulo",
        "brazil/west": "America/Manaus", "canada/atlantic": "America/Halifax", "canada/central": "America/Winnipeg",
        "canada/eastern": "America/Toronto", "canada/mountain": "America/Edmonton",
        "canada/newfoundland": "America/St_Johns", "canada/pacific": "America/Vancouver",
        "canada/saskatchewan": "America/Regina", "canada/yukon": "America/Whitehorse", "cet": "Europe/Brussels",
        "chile/continental": "America/Santiago", "chile/easterisland": "Pacific/Easter", "cst6cdt": "America/Chicago",
        "cuba": "America/Havana", "eet": "Europe/Athens", "egypt": "Africa/Cairo", "eire": "Europe/Dublin",
        "est": "America/Panama", "est5edt": "America/New_York", "europe/kiev": "Europe/Kyiv",
        "europe/uzhgorod": "Europe/Kyiv", "europe/zaporozhye": "Europe/Kyiv", "gb": "Europe/London",
        "gb-eire": "Europe/London", "gmt+0": "Etc/GMT", "gmt-0": "Etc/GMT", "gmt0": "Etc/GMT", "greenwich": "Etc/GMT",
        "hongkong": "Asia/Hong_Kong", "hst": "Pacific/Honolulu", "iceland": "Atlantic/Reykjavik", "iran": "Asia/Tehran",
        "israel": "Asia/Jerusalem", "jamaica": "America/Jamaica", "japan": "Asia/Tokyo",
        "kwajalein": "Pacific/Kwajalein", "libya": "Africa/Tripoli", "met": "Europe/Brussels",
        "mexico/bajanorte": "America/Tijuana", "mexico/bajasur": "America/Mazatlan",
        "mexico/general": "America/Mexico_City", "mst": "America/Phoenix", "mst7mdt": "America/Denver",
        "navajo": "America/Denver", "nz": "Pacific/Auckland", "nz-chat": "Pacific/Chatham",
        "pacific/enderbury": "Pacific/Kanton", "pacific/ponape": "Pacific/Pohnpei", "pacific/truk": "Pacific/Chuuk",
        "poland": "Europe/Warsaw", "portugal": "Europe/Lisbon", "prc": "Asia/Shanghai",
        "pst8pdt": "America/Los_Angeles", "roc": "Asia/Taipei", "rok": "Asia/Seoul", "singapore": "Asia/Singapore",
        "turkey": "Europe/Istanbul", "uct": "Etc/UTC", "universal": "Etc/UTC", "us/alaska": "America/Anchorage",
        "us/aleutian": "America/Adak", "us/arizona": "America/Phoenix", "us/central": "America/Chicago",
        "us/east-indiana": "America/Indiana/Indianapolis", "us/eastern": "America/New_York",
        "us/hawaii": "Pacific/Honolulu", "us/indiana-starke": "America/Indiana/Knox", "us/michigan": "America/Detroit",
        "us/mountain": "America/Denver", "us/pacific": "America/Los_Angeles", "us/samoa": "Pacific/Pago_Pago",
        "w-su": "Europe/Moscow", "wet": "Europe/Lisbon", "zulu": "Etc/UTC"
    }'::jsonb ->> lower(time_zone COLLATE "C"), time_zone)
$$;
COMMENT ON FUNCTION analytics.current_zone_name(text) IS 'The current IANA name for an old one, and any other name unchanged.';

-- The colon selects the IANA zone instead of an abbreviation. Postgres may lack a zone that is newer than its data, and
-- one such showing must not fail every query.
CREATE OR REPLACE FUNCTION analytics.business_day(at timestamptz, time_zone text) RETURNS date
LANGUAGE plpgsql STABLE
AS $$
BEGIN
    RETURN (at AT TIME ZONE (':' || analytics.current_zone_name(coalesce(time_zone, 'UTC'))) - interval '5 hours')::date;
EXCEPTION WHEN invalid_parameter_value THEN
    RETURN NULL;
END $$;
