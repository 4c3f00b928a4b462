// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./load-test.en.js";
import { ko } from "./load-test.ko.js";

export const messages = catalogue(en, ko);
