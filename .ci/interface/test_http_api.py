"""Tests the check on edited copies of a released description."""

import json
import unittest

from http_api import intended_breaks, lost_access, released_description, unexpected, violations

RELEASED = json.dumps(released_description())
HOLD = "/v1/openings/{opening}/holds/{hold}"


class Changes(unittest.TestCase):
    def setUp(self):
        self.released = json.loads(RELEASED)
        self.current = json.loads(RELEASED)
        self.schemas = self.current["components"]["schemas"]
        self.hold = self.current["paths"][HOLD]

    def assert_reports(self, *expected):
        self.assertCountEqual(violations(self.released, self.current), expected)

    def release(self):
        self.released = json.loads(json.dumps(self.current))

    def test_a_closed_enumeration_keeps_its_released_values_and_gets_no_more(self):
        self.schemas["FileFaultCause"] = {"type": "string", "enum": ["old", "kept"]}
        self.release()
        self.schemas["FileFaultCause"]["enum"] = ["kept", "new"]
        self.assert_reports(
            "FileFaultCause lost the value `old`",
            "FileFaultCause is a closed enumeration, and gained `new`",
        )

    def test_a_closed_enumeration_stays_closed(self):
        self.schemas["FileFaultCause"] = {"type": "string", "enum": ["old"]}
        self.release()
        self.schemas["FileFaultCause"] = {"type": "string", "x-extensible-enum": ["old", "new"]}
        self.assert_reports("FileFaultCause is no longer a closed enumeration")

    def test_a_field_cannot_be_removed(self):
        del self.schemas["FileFault"]["properties"]["problem"]
        self.assert_reports("FileFault.problem was removed")

    def test_removed_or_renamed_operations_are_reported(self):
        del self.hold["delete"]
        del self.hold["put"]["responses"]["201"]
        del self.current["webhooks"]["booking.cancelled"]
        self.hold["get"]["operationId"] = "hold"
        self.assert_reports(
            f"DELETE {HOLD} was removed",
            f"PUT {HOLD} 201 was removed",
            "POST booking.cancelled was removed",
            f"GET {HOLD} now has the operation id `hold`",
        )

    def test_a_response_field_cannot_become_optional_or_change_its_type(self):
        fault = self.schemas["FileFault"]
        fault["required"].remove("problem")
        fault["properties"]["values"]["items"]["type"] = "integer"
        fault["properties"]["kind"] = {"oneOf": [{"type": "null"}, fault["properties"]["kind"]]}
        self.assert_reports(
            "FileFault may now omit `problem`",
            "FileFault.values[] may now have the type integer",
            "FileFault.kind may now have the type null",
        )

    def test_a_webhooks_body_is_checked_like_a_response(self):
        added = {"properties": {"till": {"enum": ["door"]}, "note": {}}}
        self.schemas["BookingCancelledEvent"]["allOf"].append(added)
        self.release()
        added["properties"] = {"till": {"enum": ["door", "kiosk"]}}
        added["required"] = ["till"]
        self.assert_reports(
            "BookingCancelledEvent.till is a closed enumeration, and gained `kiosk`",
            "BookingCancelledEvent.note was removed",
        )

    def test_new_demands_on_requests_are_reported(self):
        self.hold["put"]["parameters"].append({"in": "query", "name": "till", "required": True})
        self.hold["get"]["requestBody"] = {"required": True}
        self.current["paths"]["/v1/openings/{opening}"]["get"]["security"] = [{"bearer": []}]
        self.schemas["ScheduleBody"]["required"].append("venue")
        self.schemas["ScheduleBody"]["properties"]["title"]["maxLength"] = 5
        self.schemas["SourceRuleBody"]["properties"]["rule"]["enum"].remove("exempt")
        self.assert_reports(
            f"PUT {HOLD} now requires `query:till`",
            f"GET {HOLD} now requires a body",
            "GET /v1/openings/{opening} now requires credentials",
            "ScheduleBody now requires `venue`",
            "ScheduleBody.title has a stricter maxLength, 5",
            "SourceRuleBody.rule no longer accepts `exempt`",
        )

    def test_a_route_keeps_its_roles(self):
        self.hold["put"]["security"].remove({"bearer": ["pass"]})
        self.assert_reports(f"PUT {HOLD} no longer allows the role `pass`")

    def test_a_route_may_gain_a_role_or_become_public(self):
        self.hold["put"]["security"].append({"bearer": ["new"]})
        del self.hold["delete"]["security"]
        self.assert_reports()

    def test_a_key_may_gain_access_but_not_lose_it(self):
        found = lost_access({"GET /a": "door operator"}, {"GET /a": "operator reader", "GET /new": ""})
        self.assertEqual(found, {"GET /a now refuses a key with the role `door`"})

    def test_additions_that_old_clients_can_ignore_are_accepted(self):
        self.current["paths"]["/v1/new"] = self.hold
        self.hold["put"]["parameters"].append({"in": "query", "name": "till"})
        self.schemas["SourceRuleBody"]["properties"]["rule"]["enum"].append("new")
        self.schemas["HoldDocument"]["properties"]["state"]["x-extensible-enum"].append("new")
        self.schemas["FileFault"] = {"allOf": [self.schemas["FileFault"], {"properties": {"a": {}}, "required": ["a"]}]}
        self.assert_reports()


class IntendedBreaks(unittest.TestCase):
    def test_only_listed_breaks_are_accepted(self):
        intended = intended_breaks("# It was wrong.\nA.a was removed\n\n")
        self.assertEqual(unexpected({"A.a was removed", "A.b was removed"}, intended), ["A.b was removed"])

    def test_an_entry_that_matches_no_break_is_reported(self):
        self.assertEqual(unexpected(set(), {"A.a was removed"}), ["listed as intended, but not found: A.a was removed"])


if __name__ == "__main__":
    unittest.main()
